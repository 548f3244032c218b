# `start` compared nothing once a member was running, so a stopped replica could overtake the stopped leader.
seen:
  postgres-1 postgres-2: exited
  postgres-3: { state: running, replicationState: null }
  data@postgres-1: 900
  data@postgres-2: 500
  data@postgres-3: 100
command: start
only: ["start:"]
plan: |
  [] -> #1 start:postgres-1@node-1, its container is stopped; it starts first, because it has the newest known data
  [1] -> #2 start:postgres-2@node-2, its container is stopped
details: |
  start:postgres-1@node-1
    does container start node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if keeps_newest_data member=postgres-1
    until member_serves member=postgres-1
  start:postgres-2@node-2
    does container start node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if keeps_newest_data member=postgres-2: wait("there is no leader, and postgres-1, which may have newer data, is not up")
    until member_healthy member=postgres-2
---
# The guard compares the data again: another member has led since the plan was made.
later: { data@postgres-2: 2000 }
only: ["start:postgres-1"]
details: |
  start:postgres-1@node-1
    does container start node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if keeps_newest_data member=postgres-1: failing("postgres-1 was not started, because a member with older data may become the leader, and these members may have newer commits: postgres-2 (its WAL may extend further; matriarch recover lists and preserves those rows). Repeat the command", patience: 15.0 seconds)
    until member_serves member=postgres-1: wait("postgres-1 has not become the leader yet, and its Patroni is not responding yet", detail: Optional("read the log of postgres-1 on node-1: cd /opt/crm && docker compose logs postgres-1"))
    dead end: postgres-1 on node-1 has exited
---
# A member that is listed in etcd's /sync key shows that Patroni elects only a member with every confirmed commit.
applied: { postgres: { configuration: { synchronous_mode: quorum, synchronous_mode_strict: true } } }
command: apply
seen:
  postgres-2: exited
  postgres-3: { state: running, role: quorumStandby, replicationState: null }
---
seen: { node-1: timed out }
only: ["start:"]
plan: |
  [] -> #1 start:postgres-2, its container has exited
---
# The configuration alone does not show that, so the unreachable leader may have newer commits.
seen: { postgres-3: { role: replica, isSyncStandby: false }, data@postgres-2 data@postgres-3: 100 }
only: ["start:"]
plan: |
  [] -> #1 start:postgres-2, dataLoss, hazard data-loss, its container has exited; it starts first, because it has the newest known data; a member with older data may become the leader, and these members may have newer commits: postgres-1 (node-1 could not be checked)
---
# The plan relied on a leader that has failed since.
applied: {}
seen: { postgres-2: exited }
later: { postgres-1 postgres-3: exited }
only: ["start:"]
details: |
  start:postgres-2
    does container start node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if keeps_newest_data member=postgres-2: failing("postgres-2 was not started, because there is no leader, and another member may have newer data. Repeat the command to compare the members\' data", patience: 50.0 seconds)
    until member_healthy member=postgres-2: wait("postgres-2 is not responding yet", detail: Optional("connection refused"))
    dead end: postgres-2 on node-2 has exited
