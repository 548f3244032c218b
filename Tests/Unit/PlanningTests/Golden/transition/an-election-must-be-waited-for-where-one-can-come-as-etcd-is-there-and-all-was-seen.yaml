seen: { postgres-1: { state: stopped, role: replica } }
transition: |
  no member reports being the leader, for up to 35s
---
seen: { postgres-1 postgres-2 postgres-3: { dcsLastSeen: 9000 } }
transition: nothing
---
seen: { postgres-1 postgres-2 postgres-3: { dcsLastSeen: 10000 }, etcd-1 etcd-2 etcd-3: no answer }
transition: nothing
---
applied: {}
seen: { postgres-2: { state: stopped }, node-1: no route to host }
transition: nothing
