applied: { postgres: { version: 15 } }
manifest: { postgres: { version: 17 } }
seen:
  postgres-1 postgres-2 postgres-3: { serverVersion: 150014 }
  survey: { hasChecksums: false, isArchiving: true, logicalSlots: [cdc], subscriptions: [feed], md5Roles: [legacy] }
only: [upgrade-side-effects]
plan: |
  note: [upgrade-side-effects] the upgrade loses the logical replication slots cdc. Their consumers must read all changes before the upgrade, and need new slots afterwards
  note: [upgrade-side-effects] the upgrade disables the subscriptions feed and loses their position. Enable and refresh them afterwards
  note: [upgrade-side-effects] the roles legacy have MD5 passwords. They keep working, but are deprecated from PostgreSQL 18 on. Set them again to store them as SCRAM
  note: [upgrade-side-effects] data checksums are disabled, and stay disabled after the upgrade
  note: [upgrade-side-effects] the manifest has no backups block, so no backup is created before or after the upgrade
  note: [upgrade-side-effects] the upgraded cluster starts again at timeline 1. Give your own archive_command a new location, and create a backup right before and right after the upgrade
---
seen:
  survey: { bytes: 900000000000, tablespaces: [fast], preparedTransactions: 2, availableExtensions: [plpgsql], databases: [{ name: crm, relations: 3, largeObjects: 0, catalogBytes: 9000000, extensions: [citext, plpgsql], usesLibcCollation: true }] }
  node-2: { freeSpace: 5000000000 }
only: [blocked]
plan: |
  blocked: [upgrade-blocked] crm: the cluster has the tablespaces fast; expected no tablespaces, because the replicas could not keep their old data there. To do: Move their contents to pg_default and drop the tablespaces, then try again.
  blocked: [upgrade-blocked] crm: the leader has 2 prepared transactions; expected none, because pg_upgrade refuses them. To do: Commit or roll back the transactions in pg_prepared_xacts, then try again.
  blocked: [upgrade-extensions] crm: the extension citext is installed in crm; expected an image that includes citext for PostgreSQL 17. To do: Drop the extension, or add it to the image (see examples/image).
  blocked: [upgrade-disk-space] node-2: only 4.6 GiB is free in Docker's data directory; expected 838 GiB for the upgraded data, in addition to the current data. To do: Free up disk space on node-2, then try again.
---
seen: { survey: timed out }
only: [blocked]
plan: |
  blocked: [upgrade-not-checked] crm: the leader's catalog could not be read: timed out; expected a response that shows whether the data can be upgraded. To do: Check the leader with matriarch status, then try again.
---
applied: {}
manifest: { postgres: { image: "ghcr.io/zalando/spilo-18:4.1-p2", version: 18, replicas: 3 } }
seen: { survey: {} }
only: [blocked]
plan: |
  blocked: [upgrade-blocked] postgres-4: this member does not exist yet; expected no new members in the same plan as a major upgrade. To do: Add the member with postgres.version: 17 first, or after the upgrade.
---
# The image lacks the version.
applied: {}
manifest: { postgres: { version: 18 } }
only: [blocked]
plan: |
  blocked: [major-version-mismatch] postgres-1: the manifest declares PostgreSQL 18; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p2 only includes 13 to 17. To do: Use an image that includes both 17 and 18, such as spilo-18.
  blocked: [major-version-mismatch] postgres-2: the manifest declares PostgreSQL 18; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p2 only includes 13 to 17. To do: Use an image that includes both 17 and 18, such as spilo-18.
  blocked: [major-version-mismatch] postgres-3: the manifest declares PostgreSQL 18; expected an image that includes that version, but ghcr.io/zalando/spilo-17:4.0-p2 only includes 13 to 17. To do: Use an image that includes both 17 and 18, such as spilo-18.
---
manifest: { postgres: { version: 16 } }
only: [blocked]
plan: |
  blocked: [major-version-mismatch] crm: the cluster runs PostgreSQL 17; expected postgres.version 17 or later, not 16. To do: Set postgres.version to 17. PostgreSQL cannot be downgraded. To return to the data from before an upgrade, run matriarch upgrade --undo.
---
applied: { postgres: { environment: { WAL_S3_BUCKET: copies } } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-18:4.1-p2", version: 18 } }
seen: { survey: {} }
only: [blocked]
plan: |
  blocked: [upgrade-blocked] crm: Spilo archives WAL by itself (WAL_S3_BUCKET); expected no such archive, because both versions would use the same location. To do: Replace Spilo's backup variables with a backups block first (docs/operate/backups.md).
