seen:
  node-1: { freeSpace: 7200MiB }
  postgres-1: { postgres: { idleSlot: { name: old, isRead: false, held: 10MiB, growth: 1MiB } } }
concerns: |
  exit 0
---
seen: { postgres-1: { postgres: { idleSlot: { held: 5000MiB } } } }
concerns: |
  exit 1
  critical slot postgres-1: nobody reads from the replication slot old of postgres-1, so the server keeps 4.8 GiB of WAL for it; its disk is full in about 2 h. To do: if nobody needs old any more, in matriarch psql: SELECT pg_drop_replication_slot('old')
