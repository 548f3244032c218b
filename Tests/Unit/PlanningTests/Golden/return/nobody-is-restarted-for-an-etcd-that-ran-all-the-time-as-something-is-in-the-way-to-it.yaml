# A firewall: the first one was restarted, waited for etcd without its Postgres, and had no readers.
from: bases/members-have-lost-etcd
seen: { etcd-1 etcd-2 etcd-3: { container: { startedAt: 8900 } } }
plan: |
  blocked: [members-cannot-reach-etcd] crm: no member has reached etcd for 16 min, although etcd was running the whole time; expected network connectivity from the members to etcd. To do: Check the network and firewalls between the members and etcd. The members recover automatically once they reach etcd. A member that restarts before then cannot serve reads.
  alarm: writes are failing because no member reports being the leader
---
# One that restarted may have come back without its data.
seen: { etcd-2: { container: { startedAt: 9100 } } }
plan: |
  [] -> #1 restart:postgres-2, replicaRestart, there is no leader, and this member has the newest known data
  [1] -> #2 restart:postgres-1, replicaRestart, it follows postgres-2
  [1] -> #3 restart:postgres-3, replicaRestart, it follows postgres-2
  note: [plan-again] run matriarch plan again once there is a leader, to see any remaining changes
  alarm: writes are failing because no member reports being the leader
