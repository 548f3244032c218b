# A whole cluster is left alone.
command: recover --keep postgres-1 postgres-3
plan: nothing
---
seen: { postgres-3: { replicationState: null, timeline: 2 } }
plan: |
  [] -> #1 stop:postgres-3, replicaRestart, its data has diverged from the leader's
  [1] -> #2 set-aside:postgres-3, it may have rows that postgres-1 lacks
  [2] -> #3 start:postgres-3, it follows postgres-1
details: |
  stop:postgres-3
    does container stop node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if can_copy_leader member=postgres-3: wait("postgres-3 has not yet tested whether it can clone the leader")
    if not_leading member=postgres-3
    if cluster_settled
    if still_broken member=postgres-3: mustLast("postgres-3 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-3 service=postgres-3
    until container_stopped node=node-3 service=postgres-3
  set-aside:postgres-3
    does database set_aside member=postgres-3
    if container_down node=node-3 service=postgres-3: wait("the container of postgres-3 on node-3 is running again")
    until command_succeeded
  start:postgres-3
    does container start node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if keeps_newest_data member=postgres-3
    until member_healthy member=postgres-3
