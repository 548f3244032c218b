# The commands that were advised blocked all members at once, for a minute, and freed nothing.
seen: { etcd-1 etcd-2 etcd-3: { leaderID: 1, size: 1800MiB } }
plan: |
  [] -> #1 compact-etcd:etcd-1, etcd's database is nearly full
  [1] -> #2 defragment-etcd:etcd-2, etcd's database is nearly full
  [2] -> #3 defragment-etcd:etcd-3, etcd's database is nearly full
  [3] -> #4 defragment-etcd:etcd-1, etcd's database is nearly full
details: |
  compact-etcd:etcd-1
    does etcd compact etcd_member=etcd-1
    until command_succeeded
  defragment-etcd:etcd-2
    does etcd defragment etcd_member=etcd-2
    if etcd_healthy besides=[]
    until command_succeeded
  defragment-etcd:etcd-3
    does etcd defragment etcd_member=etcd-3
    if etcd_healthy besides=[]
    until command_succeeded
  defragment-etcd:etcd-1
    does etcd defragment etcd_member=etcd-1
    if etcd_healthy besides=[]
    until command_succeeded
---
# The same plan would come again after each apply.
seen: { etcd-1 etcd-2 etcd-3: { used: 1700MiB } }
plan: nothing
concerns: |
  exit 0
  warning etcd_space etcd-1: etcd-1 uses 1.7 GiB of its 2.0 GiB storage quota, and will reject writes when the quota is reached. To do: raise ETCD_QUOTA_BACKEND_BYTES in etcd.environment and apply, because the space is in use and cannot be reclaimed
  warning etcd_space etcd-2: etcd-2 uses 1.7 GiB of its 2.0 GiB storage quota, and will reject writes when the quota is reached. To do: raise ETCD_QUOTA_BACKEND_BYTES in etcd.environment and apply, because the space is in use and cannot be reclaimed
  warning etcd_space etcd-3: etcd-3 uses 1.7 GiB of its 2.0 GiB storage quota, and will reject writes when the quota is reached. To do: raise ETCD_QUOTA_BACKEND_BYTES in etcd.environment and apply, because the space is in use and cannot be reclaimed
---
seen: { etcd-1 etcd-2 etcd-3: { used: null } }
---
# Nobody can be spared while one is ill.
seen: { etcd-3: refused }
plan: |
  alarm: etcd-3 does not answer: refused
---
# One member alone may lie (S14).
applied: {}
seen: { etcd-2: { size: 1800MiB } }
plan: nothing
---
seen: { etcd-2: { isHealthy: false, alarm: NOSPACE } }
plan: |
  alarm: etcd-2 has reached its storage quota and is rejecting writes
