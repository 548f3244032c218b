seen:
  node-1: { freeSpace: 7200MiB }
  postgres-1: { postgres: { idleSlot: { name: old, isRead: false, held: 10MiB, growth: 1MiB } } }
concerns: |
  exit 0
---
seen: { postgres-1: { postgres: { idleSlot: { held: 5000MiB } } } }
concerns: |
  exit 1
  critical slot postgres-1: the replication slot old on postgres-1 is inactive, so PostgreSQL retains 4.8 GiB of WAL for it; the disk will be full in about 2 h. To do: if the slot old is no longer needed, open matriarch psql and run: SELECT pg_drop_replication_slot('old')
