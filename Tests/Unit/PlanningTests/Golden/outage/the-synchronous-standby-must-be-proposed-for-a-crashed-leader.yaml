# Both replicas had the same WAL, and status proposed the first one by name.
applied: { postgres: { configuration: { synchronous_mode: true } } }
seen:
  node-1: { freeSpace: 0, diskSize: 15GiB }
  postgres-1: { state: crashed }
  postgres-2: { isSyncStandby: false }
  postgres-3: { isSyncStandby: true }
only: [next]
status: |
  next        free up disk space on node-1, or enlarge the disk. Do not delete anything in pg_wal. To promote a replica instead: matriarch recover --keep postgres-3
