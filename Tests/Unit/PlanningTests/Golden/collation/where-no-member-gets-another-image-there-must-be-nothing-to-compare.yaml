# The leader has it already: whoever gave it the image compared.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { postgres-1: { container: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } } }
only: [check-image, recreate]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [1] -> #2 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
# Replicas are there, and left alone: what is left for later needs no look now.
applied: {}
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { postgres-2 postgres-3: { container: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } } }
command: apply --no-write-pause
only: [check-image, recreate, switchover]
plan: |
  note: [write-pause-postponed] left for later: postgres-1: switch over to postgres-2; postgres-1: recreate
