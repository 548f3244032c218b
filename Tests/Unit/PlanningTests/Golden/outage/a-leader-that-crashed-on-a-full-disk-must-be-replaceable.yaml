# Patroni promotes the synchronous standby, so no commit is lost.
applied: { postgres: { configuration: { synchronous_mode: true } } }
seen:
  node-1: { freeSpace: 0, diskSize: 15GiB }
  postgres-1: { state: crashed }
  postgres-2: { isSyncStandby: false }
  postgres-3: { isSyncStandby: true }
only: [next]
status: |
  next        free up disk space on node-1, or enlarge the disk. Do not delete anything in pg_wal. Patroni restarts PostgreSQL, and fails over if that takes 300 s (primary_start_timeout). To replace the leader now: matriarch switchover --accept outage
