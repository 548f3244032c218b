# `matriarch psql` opens the leader, where the slot may be another one, whose reader is away for a moment.
seen:
  postgres-2:
    postgres: { idleSlot: { name: warehouse, isRead: false, held: 141000MiB, growth: 0 } }
concerns: |
  exit 0
  warning slot postgres-2: the replication slot warehouse on postgres-2 is inactive, so PostgreSQL retains 137 GiB of WAL for it. To do: if the slot warehouse is no longer needed on postgres-2, drop it: matriarch psql --member postgres-2 -- -c "SELECT pg_drop_replication_slot('warehouse')"
---
# Patroni keeps those of members on replicas, too, and nobody reads from them there.
seen: { postgres-2: { postgres: { idleSlot: { name: postgres_3 } } } }
concerns: |
  exit 0
  warning slot postgres-2: the replication slot postgres_3 on postgres-2 is inactive, so PostgreSQL retains 137 GiB of WAL for it. To do: if the slot postgres_3 is no longer needed on postgres-2, drop it: matriarch psql --member postgres-2 -- -c "SELECT pg_drop_replication_slot('postgres_3')"
