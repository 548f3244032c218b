# Moving etcd's leader counted as a member that was taken down, so that no replica seemed able to take over.
applied: { postgres: { configuration: { synchronous_mode: true } } }
seen: { etcd-1 etcd-2 etcd-3: { leaderID: 1 }, postgres-3: { role: syncStandby } }
command: maintain node-1
only: [move-etcd-lead, switchover, blocked]
plan: |
  [] -> #1 move-etcd-lead:etcd-1, etcd-1 is the etcd leader, and node-1 will be stopped
  [] -> #2 switchover:postgres-3, writePause, node-1 is being stopped for maintenance; the synchronous standby is promoted: postgres-3 or postgres-2
---
# Right after another server's maintenance, Patroni may not have named a synchronous standby yet.
seen: { postgres-3: { role: replica } }
only: [switchover, blocked]
plan: |
  [] -> #1 switchover:postgres-2, writePause, node-1 is being stopped for maintenance; the synchronous standby is promoted: postgres-2 or postgres-3
---
applied: { postgres: { replicas: 3, configuration: { synchronous_mode: true } } }
seen: { postgres-4: { role: syncStandby } }
command: maintain node-1
only: [switchover, blocked]
plan: |
  blocked: [synchronous-standby-on-same-server] postgres-1: this member is the leader, and its synchronous standby postgres-4 is on the same server; expected a synchronous standby on another server, because Patroni only switches over to a synchronous standby. To do: Give postgres-4 the tag nosync in the manifest, apply, and try again.
