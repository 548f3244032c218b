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
  note: [slots-lost] postgres-1: manually created replication slots will be lost. To keep them, first declare all of them in postgres.slots, and apply that change on its own. Otherwise, list them in postgres.disposable.slots
  note: [unlogged-tables-emptied] postgres-1: unlogged tables will be emptied. To keep their rows, make them logged. Otherwise, list them in postgres.disposable.tables
  note: [sessions-terminated] this plan will terminate sessions: 3 on postgres-2, 14 on postgres-1 (2 in a transaction, 1 listening)
---
# An old Patroni makes them anew on the next leader.
seen: { postgres-1: { patroniVersion: "3.1.2" } }
only: [note]
plan: |
  note: [slots-lost] postgres-1: manually created replication slots will be lost. To keep them, first declare all of them in postgres.slots, and apply that change on its own. Otherwise, list them in postgres.disposable.slots
  note: [slots-lost] postgres-1: physical replication slots will lose their position in the switchover. Patroni 3.2 and later preserve slot positions
  note: [unlogged-tables-emptied] postgres-1: unlogged tables will be emptied. To keep their rows, make them logged. Otherwise, list them in postgres.disposable.tables
  note: [sessions-terminated] this plan will terminate sessions: 3 on postgres-2, 14 on postgres-1 (2 in a transaction, 1 listening)
