# After an update to Spilo 4.1, which no longer knows WALE_S3_PREFIX, backups had ended without a word.
seen: { postgres-1: { postgres: { archives: false } } }
plan: nothing
---
# Members that run get it by this very plan.
manifest: { postgres: { environment: { WALE_S3_PREFIX: "s3://crm/wal" } } }
only: [alarm]
plan: nothing
---
seen: { postgres-1: { container: { environment: { WALE_S3_PREFIX: "s3://crm/wal" } } } }
only: [alarm]
plan: |
  alarm: postgres-1 is not archiving WAL; its image may not support WALE_S3_PREFIX
---
seen: { postgres-1: { postgres: { archives: true } } }
only: [alarm]
plan: nothing
