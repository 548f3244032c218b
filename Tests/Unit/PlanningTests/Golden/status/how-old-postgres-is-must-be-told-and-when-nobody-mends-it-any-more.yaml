# PostgreSQL's own calendar: 14 ended in November 2026.
seen:
  postgres-1: { serverVersion: 180004 }
  postgres-2: { serverVersion: 170006, container: { brought: { made: 1757584800 } } }
  node-2: { clock: 1797933600 }
only: ["postgres  ", version is supported]
status: |
  postgres    17.6, 5 quarterly releases behind, in an image built 15 months ago; for the fixes, set postgres.updates: 2026-12-22 and apply
verify: |
  holds: the PostgreSQL version is supported: 17.6, 5 quarterly releases behind, in an image built 15 months ago; for the fixes, set postgres.updates: 2026-12-22 and apply
---
# Some images tell no date, so that each build of them is the same.
seen: { postgres-2: { container: { brought: { made: 0 } } } }
only: ["postgres  "]
status: nothing
---
seen: { postgres-2: { serverVersion: 140023, container: { brought: { made: 1788256800 } } } }
only: ["postgres  ", version is supported]
status: |
  postgres    14.23, which reached end of life in November 2026
verify: |
  broken: the PostgreSQL version is supported: PostgreSQL no longer receives security fixes: the cluster runs 14.23, which reached end of life in November 2026. To do: upgrade to a newer major version (see docs/change/upgrades.md)
---
seen: { node-2: { clock: 1793527200 }, postgres-2: { container: { brought: { made: null } } } }
only: [version is supported]
verify: |
  holds: the PostgreSQL version is supported: 14.23, 1 quarterly release behind; for the fixes, set postgres.updates: 2026-11-01 and apply
---
# Six releases behind passed, although they fixed flaws that let SQL execute code.
seen: { node-2: { clock: 1797933600 }, postgres-2: { serverVersion: 170005 } }
manifest: { postgres: { updates: null } }
only: [version is supported]
verify: |
  broken: the PostgreSQL version is supported: 17.5, 6 quarterly releases behind. To do: set postgres.updates: 2026-12-22 and apply, or decline with postgres.updates: none
---
seen: { postgres-2: { serverVersion: 170010 } }
only: [version is supported]
verify: |
  holds: the PostgreSQL version is supported: 17.10, 2 quarterly releases behind; for the fixes, set postgres.updates: 2026-12-22 and apply
---
# A cluster without any backup passed, too.
manifest: { backups: null }
only: [backups, WAL archiving]
verify: |
  broken: backups are declared or declined: the cluster has no backups. To do: declare backups (docs/operate/backups.md), or write backups: none in the manifest
