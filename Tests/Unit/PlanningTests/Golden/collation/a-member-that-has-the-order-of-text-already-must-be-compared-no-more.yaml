manifest:
  postgres: { members: { postgres-3: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } } }
seen:
  postgres-3:
    { container: { image: "ghcr.io/zalando/spilo-17:4.0-p3", environment: { TZ: UTC } } }
only: [check-image, recreate]
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, environment.TZ (set) → (not set)
---
# Spilo's old order of text must not be switched unseen.
applied: {}
manifest: { postgres: { environment: { USE_OLD_LOCALES: "true" } } }
only: [check-image, recreate]
plan: |
  [] -> #1 check-image:ghcr.io/zalando/spilo-17:4.0-p2+USE_OLD_LOCALES, the image must be able to run this cluster
  [1] -> #2 recreate:postgres-2, replicaRestart, environment.USE_OLD_LOCALES (not set) → true
  [2] -> #3 recreate:postgres-3, replicaRestart, environment.USE_OLD_LOCALES (not set) → true
  [] -> #4 recreate:postgres-1, replicaRestart, environment.USE_OLD_LOCALES (not set) → true
