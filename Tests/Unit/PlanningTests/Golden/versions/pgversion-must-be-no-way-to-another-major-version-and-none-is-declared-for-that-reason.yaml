manifest: { postgres: { environment: { PGVERSION: "17" } } }
seen: { postgres-1 postgres-2 postgres-3: { serverVersion: 160004 } }
only: [blocked]
plan: |
  blocked: [major-version-mismatch] postgres-1: this member runs PostgreSQL 16; expected PGVERSION 16, not 17. To do: Remove PGVERSION from the manifest, or set it to 16. To upgrade to another major version, set postgres.version instead.
  blocked: [major-version-mismatch] postgres-2: this member runs PostgreSQL 16; expected PGVERSION 16, not 17. To do: Remove PGVERSION from the manifest, or set it to 16. To upgrade to another major version, set postgres.version instead.
  blocked: [major-version-mismatch] postgres-3: this member runs PostgreSQL 16; expected PGVERSION 16, not 17. To do: Remove PGVERSION from the manifest, or set it to 16. To upgrade to another major version, set postgres.version instead.
---
# A cluster on 16 whose containers say 17, as the image's name did.
manifest: { postgres: { environment: { PGVERSION: null } } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
---
# Nobody tells the data's version while all are silent.
seen: { postgres-1 postgres-2 postgres-3: timed out }
only: [recreate]
plan: nothing
---
# An image whose name tells no version is given none.
applied: { postgres: { image: "registry/postgres-ha:1" } }
plan: nothing
---
applied: { postgres: { image: "ghcr.io/zalando/spilo:4.0" } }
plan: nothing
