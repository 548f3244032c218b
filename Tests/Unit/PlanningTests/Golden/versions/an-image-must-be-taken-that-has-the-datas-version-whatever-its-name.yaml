applied: { postgres: { replicas: 3 } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen: { postgres-1 postgres-2 postgres-3 postgres-4: { serverVersion: 130004 } }
only: [recreate, blocked, stays at]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #2 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [2] -> #3 recreate:postgres-4, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #4 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
seen: { postgres-1 postgres-2 postgres-3 postgres-4: { serverVersion: 120004 } }
only: [blocked]
plan: |
  blocked: [major-version-mismatch] postgres-1: this member runs PostgreSQL 12; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p3 only includes 13 to 17. To do: Use an image from spilo-12 to spilo-16. A new image cannot upgrade the data to another major version.
  blocked: [major-version-mismatch] postgres-2: this member runs PostgreSQL 12; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p3 only includes 13 to 17. To do: Use an image from spilo-12 to spilo-16. A new image cannot upgrade the data to another major version.
  blocked: [major-version-mismatch] postgres-3: this member runs PostgreSQL 12; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p3 only includes 13 to 17. To do: Use an image from spilo-12 to spilo-16. A new image cannot upgrade the data to another major version.
  blocked: [major-version-mismatch] postgres-4: this member runs PostgreSQL 12; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p3 only includes 13 to 17. To do: Use an image from spilo-12 to spilo-16. A new image cannot upgrade the data to another major version.
---
seen: { postgres-1 postgres-2 postgres-3 postgres-4: { serverVersion: 180004 } }
only: [blocked]
plan: |
  blocked: [major-version-mismatch] postgres-1: this member runs PostgreSQL 18; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p3 only includes 13 to 17. To do: Use an image from spilo-18 to spilo-22. A new image cannot upgrade the data to another major version.
  blocked: [major-version-mismatch] postgres-2: this member runs PostgreSQL 18; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p3 only includes 13 to 17. To do: Use an image from spilo-18 to spilo-22. A new image cannot upgrade the data to another major version.
  blocked: [major-version-mismatch] postgres-3: this member runs PostgreSQL 18; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p3 only includes 13 to 17. To do: Use an image from spilo-18 to spilo-22. A new image cannot upgrade the data to another major version.
  blocked: [major-version-mismatch] postgres-4: this member runs PostgreSQL 18; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p3 only includes 13 to 17. To do: Use an image from spilo-18 to spilo-22. A new image cannot upgrade the data to another major version.
---
# Nothing tells what it has.
manifest: { postgres: { image: "registry/postgres-ha:1" } }
seen: { postgres-1 postgres-2 postgres-3 postgres-4: { serverVersion: 120004 } }
only: [blocked]
plan: nothing
---
# spilo-18 reads as an upgrade to 18.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-18:4.1-p2" } }
seen: { postgres-1 postgres-2 postgres-3 postgres-4: { serverVersion: 170004 } }
only: [blocked, stays at]
plan: |
  note: [major-version-unchanged] PostgreSQL stays at version 17: a new image does not upgrade the data to another major version. To upgrade, set postgres.version
---
# It has run another version than its name's all along.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
seen: { postgres-1 postgres-2 postgres-3 postgres-4: { serverVersion: 160004 } }
only: [blocked, stays at]
plan: nothing
