# A slot of Debezium, 50,000 rows and all sessions were gone after "write pause".
applied: { postgres: { configuration: { slots: { kept: { type: physical } } } } }
seen:
  configuration: { slots: { kept: { type: physical } } }
  postgres-1:
    postgres:
      slots: [cdc, kept, postgres_2]
      unloggedTables: [crm.public.cache]
      clients: { sessions: 14, busy: 2, listeners: 1 }
  postgres-2: { postgres: { clients: { sessions: 3, busy: 0, listeners: 0 } } }
plan: nothing
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [note]
plan: |
  note: postgres-1: replication slots that were made by hand are lost: cdc. To keep them, first declare all of them in postgres.slots, and apply that alone
  note: postgres-1: unlogged tables are emptied: crm.public.cache
  note: sessions that this plan ends: 3 on postgres-2, 14 on postgres-1 (2 in a transaction, 1 listening)
---
# An old Patroni makes them anew on the next leader.
seen: { postgres-1: { patroniVersion: "3.1.2" } }
only: [note]
plan: |
  note: postgres-1: replication slots that were made by hand are lost: cdc. To keep them, first declare all of them in postgres.slots, and apply that alone
  note: postgres-1: physical replication slots lose their position when the lead moves: kept. Patroni keeps their place from version 3.2 on
  note: postgres-1: unlogged tables are emptied: crm.public.cache
  note: sessions that this plan ends: 3 on postgres-2, 14 on postgres-1 (2 in a transaction, 1 listening)
