# `matriarch psql` opens the leader, where the slot may be another one, whose reader is away for a moment.
seen:
  postgres-2:
    postgres: { idleSlot: { name: warehouse, isRead: false, held: 141000MiB, growth: 0 } }
concerns: |
  exit 0
  warning slot postgres-2: nobody reads from the replication slot warehouse of postgres-2, so the server keeps 137 GiB of WAL for it. To do: if nobody needs warehouse on postgres-2 any more, drop it there: matriarch psql --member postgres-2 -- -c "SELECT pg_drop_replication_slot('warehouse')"
---
# Patroni keeps those of members on replicas, too, and nobody reads from them there.
seen: { postgres-2: { postgres: { idleSlot: { name: postgres_3 } } } }
concerns: |
  exit 0
  warning slot postgres-2: nobody reads from the replication slot postgres_3 of postgres-2, so the server keeps 137 GiB of WAL for it. To do: if nobody needs postgres_3 on postgres-2 any more, drop it there: matriarch psql --member postgres-2 -- -c "SELECT pg_drop_replication_slot('postgres_3')"
