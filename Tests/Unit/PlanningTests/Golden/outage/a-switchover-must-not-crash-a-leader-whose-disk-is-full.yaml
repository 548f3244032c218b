# The checkpoint before the switchover crashed PostgreSQL, and Patroni could not choose a synchronous standby again.
seen: { node-1: { freeSpace: 0, diskSize: 15GiB } }
command: switchover --to postgres-3
plan: |
  [] -> #1 switchover:postgres-3, writePause, postgres-3 becomes the leader
  alarm: writes are failing because the disk on node-1 is full
---
seen: { node-1: { freeSpace: 900MiB, diskSize: 15GiB } }
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
---
# The same holds for a restart during which the pooler holds clients.
applied:
  pooler: { image: "pgbouncer:1.26.2", nodes: [node-1, node-2] }
  postgres: { replicas: 0, members: { postgres-2: null, postgres-3: null } }
seen: { postgres-1: { startedAt: "2026-12-22 14:03:11" } }
command: restart postgres-1
plan: |
  [] -> #1 checkpoint-before-restart:postgres-1, clients wait while postgres-1 restarts
  [1] -> #2 restart-postgres:postgres-1, outage, hazard outage, a restart was requested
---
seen: { node-1: { freeSpace: 0, diskSize: 15GiB } }
plan: |
  [] -> #1 restart-postgres:postgres-1, outage, hazard outage, a restart was requested
  alarm: writes are failing because the disk on node-1 is full
