# Nobody is healthy before that.
seen: { etcd-1 etcd-2 etcd-3: { leaderID: 1, isHealthy: false, alarm: NOSPACE } }
plan: |
  [] -> #1 compact-etcd:etcd-1, etcd's database is full, so writes are failing
  [1] -> #2 defragment-etcd:etcd-2, etcd's database is full, so writes are failing
  [2] -> #3 defragment-etcd:etcd-3, etcd's database is full, so writes are failing
  [3] -> #4 defragment-etcd:etcd-1, etcd's database is full, so writes are failing
  [4] -> #5 disarm-etcd:etcd-1, etcd's database is full, so writes are failing
  alarm: etcd-1 has reached its storage quota and is rejecting writes
  alarm: etcd-2 has reached its storage quota and is rejecting writes
  alarm: etcd-3 has reached its storage quota and is rejecting writes
details: |
  compact-etcd:etcd-1
    does etcd compact etcd_member=etcd-1
    until command_succeeded
  defragment-etcd:etcd-2
    does etcd defragment etcd_member=etcd-2
    until command_succeeded
  defragment-etcd:etcd-3
    does etcd defragment etcd_member=etcd-3
    until command_succeeded
  defragment-etcd:etcd-1
    does etcd defragment etcd_member=etcd-1
    until command_succeeded
  disarm-etcd:etcd-1
    does etcd disarm etcd_member=etcd-1
    until command_succeeded
---
manifest: { etcd: { environment: { ETCD_QUOTA_BACKEND_BYTES: "4294967296" } } }
only: [disarm, recreate]
plan: |
  [] -> #1 disarm-etcd:etcd-1, etcd's database is full, so writes are failing
  [1] -> #2 recreate:etcd-1@node-1, outage, hazard outage, environment.ETCD_QUOTA_BACKEND_BYTES (not set) → 4294967296
  [1] -> #3 recreate:etcd-2@node-2, outage, hazard outage, environment.ETCD_QUOTA_BACKEND_BYTES (not set) → 4294967296
  [1] -> #4 recreate:etcd-3@node-3, outage, hazard outage, environment.ETCD_QUOTA_BACKEND_BYTES (not set) → 4294967296
