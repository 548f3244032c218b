# Clients waited for it, and nobody had been told.
applied: { etcd: { members: { etcd-2: null, etcd-3: null } } }
seen: { etcd-1: { size: 1800MiB } }
plan: |
  [] -> #1 compact-etcd:etcd-1, etcd's database is nearly full
  [1] -> #2 defragment-etcd:etcd-1, outage, hazard outage, etcd's database is nearly full
---
# Nobody can write anyway.
seen: { etcd-1: { isHealthy: false, alarm: NOSPACE } }
plan: |
  [] -> #1 compact-etcd:etcd-1, etcd's database is full, so writes are failing
  [1] -> #2 defragment-etcd:etcd-1, etcd's database is full, so writes are failing
  [2] -> #3 disarm-etcd:etcd-1, etcd's database is full, so writes are failing
  alarm: etcd-1 has reached its storage quota and is rejecting writes
---
applied: { etcd: { members: { etcd-3: null } } }
seen: { etcd-1 etcd-2: { size: 1800MiB } }
plan: |
  [] -> #1 compact-etcd:etcd-1, etcd's database is nearly full
  [1] -> #2 defragment-etcd:etcd-1, outage, hazard outage, etcd's database is nearly full
  [2] -> #3 defragment-etcd:etcd-2, outage, hazard outage, etcd's database is nearly full
