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
applied: { postgres: { configuration: { synchronous_mode: true } } }
seen:
  node-1: { freeSpace: 0, diskSize: 15GiB }
  postgres-3: { isSyncStandby: true }
command: switchover --to postgres-3
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
  alarm: writes are failing because the disk on node-1 is full
---
# The switchover follows the step that turns synchronous mode off.
manifest: { postgres: { configuration: { synchronous_mode: false }, image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
command: apply
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-3
  [1,2,3,4,5,6] -> #7 configure, hazard single-copy, configuration.synchronous_mode true → false
  [1,2,3,4,5,6] -> #8 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [7,8] -> #9 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [9] -> #10 check-databases, the rollout continues only if the new image serves every database
  [10] -> #11 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [11] -> #12 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [12] -> #13 switchover:postgres-2, writePause, hazard data-loss, postgres-1 is the leader and must be recreated; postgres-1 cannot shut down cleanly on its full disk, so commits that no replica has received by then are lost
  [13] -> #14 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  impact: reduced protection: a failover can lose confirmed commits, because synchronous replication ends
  impact: reduced protection: a confirmed commit may exist on only 1 server instead of 2
  impact: data lost: data is deleted or replaced
  alarm: writes are failing because the disk on node-1 is full
---
# Only the manifest shows that commits do not wait.
applied:
  postgres:
    configuration: { synchronous_mode: true, postgresql: { parameters: { synchronous_commit: off } } }
seen:
  node-1: { freeSpace: 0, diskSize: 15GiB }
  postgres-3: { isSyncStandby: true }
command: switchover --to postgres-3
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-3, writePause, hazard data-loss, postgres-3 becomes the leader; postgres-1 cannot shut down cleanly on its full disk, so commits that no replica has received by then are lost
  impact: data lost: data is deleted or replaced
  alarm: writes are failing because the disk on node-1 is full
