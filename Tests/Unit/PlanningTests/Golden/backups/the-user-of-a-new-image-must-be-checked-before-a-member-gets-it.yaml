# The image's user postgres could not read store.env, and the first replica never started.
from: bases/with-backups
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.1-p1" } }
only: [check-image, "recreate:postgres-2"]
plan: |
  [] -> #1 check-image:ghcr.io/zalando/spilo-17:4.1-p1, the image must be able to run this cluster
  [1] -> #2 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.1-p1
---
# The leader shows that its image can read them.
from: bases/with-backups
manifest: { postgres: { environment: { TZ: UTC } } }
only: [check-image, "recreate:postgres-2"]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, environment.TZ (not set) → UTC
