# Debezium was behind, and the advice dropped its slot.
applied: { postgres: { configuration: { slots: { cdc: { type: physical } } } } }
seen:
  configuration: { slots: { cdc: { type: physical } } }
  postgres-2: { postgres: { idleSlot: { name: cdc, isRead: false, held: 5000MiB, growth: 0 } } }
concerns: |
  exit 0
---
seen:
  postgres-2: { postgres: { idleSlot: null } }
  postgres-1: { postgres: { idleSlot: { name: cdc, isRead: false, held: 5000MiB, growth: 0 } } }
concerns: |
  exit 0
  warning slot postgres-1: the replication slot cdc on postgres-1 is inactive, so PostgreSQL retains 4.8 GiB of WAL for it. To do: if the slot cdc is no longer needed, remove it from postgres.slots, set postgres.configuration.slots.cdc to null, and apply
