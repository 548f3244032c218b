# Another glibc sorts text otherwise, and indexes on it miss rows.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-18:4.1" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-18:4.1, ghcr.io/zalando/spilo-18:4.1 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-18:4.1, ghcr.io/zalando/spilo-18:4.1 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:ghcr.io/zalando/spilo-18:4.1, ghcr.io/zalando/spilo-18:4.1 is not on node-3
  [1,2,3,4,5,6] -> #7 check-image:ghcr.io/zalando/spilo-18:4.1, the image must be able to run this cluster
  [7] -> #8 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-18:4.1
  [8] -> #9 check-databases, the rollout continues only if the new image serves every database
  [9] -> #10 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-18:4.1
  [10] -> #11 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [11] -> #12 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [12] -> #13 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-18:4.1
  note: [major-version-unchanged] PostgreSQL stays at version 17: a new image does not upgrade the data to another major version. To upgrade, set postgres.version
---
only: [check-image]
details: |
  check-image:ghcr.io/zalando/spilo-18:4.1
    does database check_image image=ghcr.io/zalando/spilo-18:4.1 member=postgres-1 node=node-1
    until command_succeeded
---
# What was accepted must be told at each member that gets it, and what to do then.
command: apply --accept collation
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-18:4.1, ghcr.io/zalando/spilo-18:4.1 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-18:4.1, ghcr.io/zalando/spilo-18:4.1 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:ghcr.io/zalando/spilo-18:4.1, ghcr.io/zalando/spilo-18:4.1 is not on node-3
  [1,2,3,4,5,6] -> #7 check-image:ghcr.io/zalando/spilo-18:4.1, the image must be able to run this cluster
  [7] -> #8 recreate:postgres-2, replicaRestart, hazard collation, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-18:4.1
  [8] -> #9 check-databases, the rollout continues only if the new image serves every database
  [9] -> #10 recreate:postgres-3, replicaRestart, hazard collation, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-18:4.1
  [10] -> #11 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [11] -> #12 switchover:postgres-2, writePause, hazard collation, postgres-1 is the leader and must be recreated
  [12] -> #13 recreate:postgres-1, replicaRestart, hazard collation, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-18:4.1
  impact: data unreachable: the collation may change, so indexes on text may miss rows
  note: [major-version-unchanged] PostgreSQL stays at version 17: a new image does not upgrade the data to another major version. To upgrade, set postgres.version
  note: [collation-change] ghcr.io/zalando/spilo-18:4.1 may sort text differently. Run REINDEX in every database as soon as a member with this image becomes the leader
---
applied: {}
command: apply --accept collation
plan: nothing
