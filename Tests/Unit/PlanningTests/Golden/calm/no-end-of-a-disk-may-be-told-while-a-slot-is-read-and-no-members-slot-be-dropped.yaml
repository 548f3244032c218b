# The log of a replica that came back was forecast to fill the disk within minutes.
from: bases/the-leader-says-how-it-is
seen:
  node-1: { freeSpace: 90000MiB }
  postgres-1:
    postgres: { idleSlot: { name: postgres_2, isRead: true, held: 5000MiB, growth: 100MiB } }
concerns: |
  exit 0
  warning slot postgres-1: the consumer of the replication slot postgres_2 is not keeping up with postgres-1, so PostgreSQL retains 4.8 GiB of WAL for it. To do: find out why postgres-2, which uses this slot, is lagging: matriarch logs postgres-2 --errors
---
seen: { postgres-1: { postgres: { idleSlot: { isRead: false } } } }
concerns: |
  exit 1
  critical slot postgres-1: the replication slot postgres_2 on postgres-1 is inactive, so PostgreSQL retains 4.8 GiB of WAL for it; the disk will be full in about 15 min. To do: find out why postgres-2, which uses this slot, is lagging: matriarch logs postgres-2 --errors
---
seen: { postgres-1: { postgres: { idleSlot: { name: cdc } } } }
concerns: |
  exit 1
  critical slot postgres-1: the replication slot cdc on postgres-1 is inactive, so PostgreSQL retains 4.8 GiB of WAL for it; the disk will be full in about 15 min. To do: if the slot cdc is no longer needed, open matriarch psql and run: SELECT pg_drop_replication_slot('cdc')
---
# What it needs is its server, and that is at rest.
seen: { postgres-1: { postgres: { idleSlot: { name: postgres_2 } } }, node-2: stopped }
---
seen: { node-2: { restsSince: 9000 } }
concerns: |
  exit 1
  critical slot postgres-1: the replication slot postgres_2 on postgres-1 is inactive, so PostgreSQL retains 4.8 GiB of WAL for it; the disk will be full in about 15 min. To do: keep the slot, because postgres-2 needs that WAL to catch up. When the maintenance is finished, run: matriarch maintain … node-2 --done
  warning maintenance node-2: node-2 has been in maintenance since 1970-01-01T02:30:00Z, so plans skip it. To do: when the maintenance is finished, run: matriarch maintain … node-2 --done
