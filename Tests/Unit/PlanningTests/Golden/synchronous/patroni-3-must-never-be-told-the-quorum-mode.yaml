# Patroni 3 reads `quorum` as off. The name of a derived image does not show its version.
applied: { postgres: { image: "registry.example/postgres:7", configuration: { synchronous_mode: true, synchronous_mode_strict: true } } }
manifest: { postgres: { configuration: { synchronous_mode: null, synchronous_mode_strict: null } } }
seen:
  postgres-1 postgres-2 postgres-3: { patroniVersion: 3.3.2 }
  postgres-2: { role: syncStandby }
plan:
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [configure, recreate, switchover]
plan:
