# The replicas got the image alone, and that was accepted.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-2 postgres-3:
    { container: { image: "ghcr.io/zalando/spilo-17:4.0-p3", imageID: "sha256:newer" } }
only: [check-image, recreate, switchover]
plan: |
  [] -> #1 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [1] -> #2 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [2] -> #3 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
command: apply --accept collation
only: [check-image, recreate, switchover]
plan: |
  [] -> #1 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [1] -> #2 switchover:postgres-2, writePause, hazard collation, postgres-1 is the leader and must be recreated
  [2] -> #3 recreate:postgres-1, replicaRestart, hazard collation, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
# The way back needs no look: nobody gets what the leader has not.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p2" } }
command: apply
only: [check-image, recreate, switchover]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p3 → ghcr.io/zalando/spilo-17:4.0-p2
  [1] -> #2 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p3 → ghcr.io/zalando/spilo-17:4.0-p2
