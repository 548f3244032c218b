# The leader goes on by it while it reaches every member, and no apply could bring etcd back.
manifest: { postgres: { image: "spilo-17:4.0-p4" } }
seen: { postgres-1 postgres-2 postgres-3: { isFailsafeActive: true, dcsLastSeen: 9000 } }
only: [blocked]
plan: |
  blocked: crm: Patroni's failsafe mode is active: the DCS is lost; expected exactly one leader, no pause, no failsafe mode. To do: etcd answers. If it was made anew, restart every member, the leader first: on its server, cd /opt/crm && docker compose restart postgres-1. If not, check the network between the members and etcd.
---
seen: { etcd-1 etcd-2: exited, etcd-3: refused }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:spilo-17:4.0-p4, spilo-17:4.0-p4 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:spilo-17:4.0-p4, spilo-17:4.0-p4 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:spilo-17:4.0-p4, spilo-17:4.0-p4 is not on node-3
  [1,2,3,4,5,6] -> #7 start:etcd-1@node-1, its container is exited
  [1,2,3,4,5,6] -> #8 start:etcd-2@node-2, its container is exited
  note: Postgres is left as it is until etcd is back and Patroni's failsafe mode has ended. Then run plan again
  alarm: Patroni has lost etcd, and lets the leader go on by its failsafe mode
  alarm: etcd-3 could not be checked: refused
---
# A new one would let whoever comes first lead beside the leader.
seen: { etcd-1 etcd-2 etcd-3: lost }
only: [blocked]
plan: |
  blocked: crm: Patroni's failsafe mode is active: the DCS is lost; expected exactly one leader, no pause, no failsafe mode. To do: etcd's data is gone, and postgres-1 leads only while it reaches every member. To give it a new etcd, stop one replica: on node-2, cd /opt/crm && docker compose stop postgres-2. Then nobody can write until an apply, a minute later, has made etcd anew. It needs --accept data-loss, as the replica that is stopped cannot be asked.
---
seen: { postgres-1 postgres-2 postgres-3: { role: replica } }
only: [blocked]
plan: |
  blocked: crm: no member says that it leads; expected exactly one leader, no pause, no failsafe mode. To do: Its leader has given up the lead. Wait a minute, then run plan again.
