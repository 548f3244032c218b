# The leader goes on by it while it reaches every member, and no apply could bring etcd back.
manifest: { postgres: { image: "spilo-17:4.0-p4" } }
seen: { postgres-1 postgres-2 postgres-3: { isFailsafeActive: true, dcsLastSeen: 9000 } }
only: [blocked]
plan: |
  blocked: [failsafe-active] crm: Patroni's failsafe mode is active: etcd is unreachable; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: If etcd was recreated, restart every member, starting with the leader. On the leader's server, run: cd /opt/crm && docker compose restart postgres-1. Otherwise, check the network between the members and etcd, because etcd itself is responding.
---
seen: { etcd-1 etcd-2: exited, etcd-3: refused }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:spilo-17:4.0-p4, spilo-17:4.0-p4 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:spilo-17:4.0-p4, spilo-17:4.0-p4 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:spilo-17:4.0-p4, spilo-17:4.0-p4 is not on node-3
  [1,2,3,4,5,6] -> #7 start:etcd-1@node-1, its container has exited
  [1,2,3,4,5,6] -> #8 start:etcd-2@node-2, its container has exited
  note: [plan-again] changes to PostgreSQL are postponed until etcd is available and Patroni has left failsafe mode. Run matriarch plan again after that
  alarm: Patroni cannot reach etcd and is keeping the leader running in failsafe mode
  alarm: etcd-3 could not be checked: refused
---
# A new one would let whoever comes first lead beside the leader.
seen: { etcd-1 etcd-2 etcd-3: lost }
only: [blocked]
plan: |
  blocked: [failsafe-active] crm: Patroni's failsafe mode is active: etcd is unreachable; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: etcd's data is lost, and postgres-1 remains the leader only while it can reach every member. To create a new etcd, first stop one replica by running this on node-2: cd /opt/crm && docker compose stop postgres-2. Writes will then fail. Wait a minute, then apply to recreate etcd and resume writes. That apply needs --accept data-loss, because the stopped replica cannot be queried.
---
seen: { postgres-1 postgres-2 postgres-3: { role: replica } }
only: [blocked]
plan: |
  blocked: [failsafe-active] crm: no member reports being the leader; expected exactly one leader, with Patroni neither paused nor in failsafe mode. To do: The leader has stepped down. Wait a minute, then run matriarch plan again.
