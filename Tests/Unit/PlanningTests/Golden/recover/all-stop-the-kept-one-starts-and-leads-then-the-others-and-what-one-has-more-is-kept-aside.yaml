seen: { postgres-2: { role: leader } }
command: recover --keep postgres-1 postgres-2
plan: |
  [] -> #1 stop:postgres-2, outage, hazard outage, writes must stop until there is a single leader
  [1] -> #2 stop:postgres-3, outage, hazard outage, writes must stop until there is a single leader
  [2] -> #3 stop:postgres-1, outage, hazard outage, writes must stop until there is a single leader
  [3] -> #4 set-aside:postgres-2, it may have rows that postgres-1 lacks
  [4] -> #5 recover:postgres-1, it continues from its own data, ignoring what other members have written since
  [5] -> #6 forget-leaders, postgres-1 becomes the leader
  [6] -> #7 start:postgres-1, the cluster continues with this member's data
  [7] -> #8 check:postgres-1, the other members follow this member only if it still has the data that you chose to keep
  [8] -> #9 start:postgres-2, it follows postgres-1
  [8] -> #10 start:postgres-3, it follows postgres-1
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
details: |
  stop:postgres-2
    does container stop node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    until container_stopped node=node-2 service=postgres-2
  stop:postgres-3
    does container stop node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    until container_stopped node=node-3 service=postgres-3
  stop:postgres-1
    does container stop node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if nothing_under_way node=node-1 service=postgres-1
    until container_stopped node=node-1 service=postgres-1
  set-aside:postgres-2
    does database set_aside member=postgres-2
    if container_down node=node-2 service=postgres-2: wait("the container of postgres-2 on node-2 is running again")
    until command_succeeded
  recover:postgres-1
    does database begin_timeline copied=false member=postgres-1 newest=2 position=0/90148A0 timeline=1
    if container_down node=node-1 service=postgres-1: wait("the container of postgres-1 on node-1 is running again")
    if container_down node=node-2 service=postgres-2: wait("the container of postgres-2 on node-2 is running again")
    if container_down node=node-3 service=postgres-3: wait("the container of postgres-3 on node-3 is running again")
    until command_succeeded
  forget-leaders
    does patroni forget_leaders
    if container_down node=node-1 service=postgres-1: wait("the container of postgres-1 on node-1 is running again")
    if container_down node=node-2 service=postgres-2: wait("the container of postgres-2 on node-2 is running again")
    if container_down node=node-3 service=postgres-3: wait("the container of postgres-3 on node-3 is running again")
    until command_succeeded
  start:postgres-1
    does container start node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if container_down node=node-1 service=postgres-1: wait("the container of postgres-1 on node-1 is running again")
    if container_down node=node-2 service=postgres-2: wait("the container of postgres-2 on node-2 is running again")
    if container_down node=node-3 service=postgres-3: wait("the container of postgres-3 on node-3 is running again")
    until leads_first member=postgres-1
  check:postgres-1
    does database check_timeline member=postgres-1 position=0/90148A0 timeline=1
    until command_succeeded
  start:postgres-2
    does container start node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if keeps_newest_data member=postgres-2
    until member_healthy member=postgres-2
  start:postgres-3
    does container start node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if keeps_newest_data member=postgres-3
    until member_healthy member=postgres-3
---
# Who leads only since all were compared is not stopped.
command: recover --keep postgres-1
plan: |
  blocked: [recovery-state-changed] postgres-2: it has become a leader since the members' data was compared; expected no leader change during the recovery. To do: Run matriarch recover again to repeat the comparison.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
---
# A member without a container holds nothing up.
seen: { postgres-3: removed }
command: recover --keep postgres-1 postgres-2
plan: |
  [] -> #1 stop:postgres-2, outage, hazard outage, writes must stop until there is a single leader
  [1] -> #2 stop:postgres-1, outage, hazard outage, writes must stop until there is a single leader
  [2] -> #3 set-aside:postgres-2, it may have rows that postgres-1 lacks
  [3] -> #4 recover:postgres-1, it continues from its own data, ignoring what other members have written since
  [4] -> #5 forget-leaders, postgres-1 becomes the leader
  [5] -> #6 start:postgres-1, the cluster continues with this member's data
  [6] -> #7 check:postgres-1, the other members follow this member only if it still has the data that you chose to keep
  [7] -> #8 start:postgres-2, it follows postgres-1
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
  alarm: postgres-3 has no container
---
manifest: { postgres: { tags: { nofailover: true } } }
plan: |
  blocked: [cannot-keep-member] postgres-1: its tags prevent it from becoming the leader; expected a member that can be promoted. To do: Choose another member with --keep.
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
  alarm: postgres-3 has no container
