# The log of a replica that came back was forecast to fill the disk within minutes.
from: bases/the-leader-says-how-it-is
seen:
  node-1: { freeSpace: 90000MiB }
  postgres-1:
    postgres: { idleSlot: { name: postgres_2, isRead: true, held: 5000MiB, growth: 100MiB } }
concerns: |
  exit 0
  warning slot postgres-1: the reader of the replication slot postgres_2 does not keep up with postgres-1, so the server keeps 4.8 GiB of WAL for it. To do: see what holds up postgres-2, which needs that WAL: matriarch logs postgres-2 --errors
---
seen: { postgres-1: { postgres: { idleSlot: { isRead: false } } } }
concerns: |
  exit 1
  critical slot postgres-1: nobody reads from the replication slot postgres_2 of postgres-1, so the server keeps 4.8 GiB of WAL for it; its disk is full in about 15 min. To do: see what holds up postgres-2, which needs that WAL: matriarch logs postgres-2 --errors
---
seen: { postgres-1: { postgres: { idleSlot: { name: cdc } } } }
concerns: |
  exit 1
  critical slot postgres-1: nobody reads from the replication slot cdc of postgres-1, so the server keeps 4.8 GiB of WAL for it; its disk is full in about 15 min. To do: if nobody needs cdc any more, in matriarch psql: SELECT pg_drop_replication_slot('cdc')
---
# What it needs is its server, and that is at rest.
seen: { postgres-1: { postgres: { idleSlot: { name: postgres_2 } } }, node-2: stopped }
---
seen: { node-2: { restsSince: 9000 } }
concerns: |
  exit 1
  critical slot postgres-1: nobody reads from the replication slot postgres_2 of postgres-1, so the server keeps 4.8 GiB of WAL for it; its disk is full in about 15 min. To do: postgres-2 needs that WAL after its maintenance. When the work there is done: matriarch maintain … node-2 --done
  warning maintenance node-2: node-2 has been in maintenance since 1970-01-01T02:30:00Z, and is left alone. To do: when the work there is done: matriarch maintain … node-2 --done
