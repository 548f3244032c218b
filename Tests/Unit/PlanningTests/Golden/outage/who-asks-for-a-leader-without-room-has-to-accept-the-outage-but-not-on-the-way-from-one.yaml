seen: { node-3: { freeSpace: 67MiB, diskSize: 15GiB } }
command: switchover --to postgres-3
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, hazard outage, postgres-3 becomes the leader; node-3 has 67 MiB free: writes will fail once that disk is full
---
seen: { node-1: { freeSpace: 0, diskSize: 15GiB } }
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, hazard data-loss, postgres-3 becomes the leader; postgres-1 cannot shut down cleanly on its full disk, so commits that no replica has received by then are lost
  impact: data lost: data is deleted or replaced
  alarm: writes are failing because the disk on node-1 is full
---
applied: { postgres: { synchronous: true } }
seen:
  node-1: { freeSpace: 0, diskSize: 15GiB }
  postgres-3: { isSyncStandby: true }
command: switchover --to postgres-3
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
  alarm: writes are failing because the disk on node-1 is full
