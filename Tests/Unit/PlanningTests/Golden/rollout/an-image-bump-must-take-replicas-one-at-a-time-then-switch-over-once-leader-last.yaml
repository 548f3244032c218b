leader: postgres-2
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-3
  [1,2,3,4,5,6] -> #7 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [7] -> #8 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [8] -> #9 check-databases, the rollout continues only if the new image serves every database
  [9] -> #10 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [10] -> #11 checkpoint:postgres-2, a checkpoint on postgres-2 shortens the switchover
  [11] -> #12 switchover:postgres-1, writePause, postgres-2 is the leader and must be recreated
  [12] -> #13 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
# Without a write pause the replicas must be updated, and the leader left for later.
command: apply --no-write-pause
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-3
  [1,2,3,4,5,6] -> #7 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [7] -> #8 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [8] -> #9 check-databases, the rollout continues only if the new image serves every database
  [9] -> #10 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  note: [write-pause-postponed] left for later: postgres-2: switch over to postgres-1; postgres-2: recreate
