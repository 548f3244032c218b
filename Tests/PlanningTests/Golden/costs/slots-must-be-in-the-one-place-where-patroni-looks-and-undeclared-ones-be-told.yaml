seen: { configuration: { permanent_slots: { old: { type: physical } } } }
plan: |
  note: the replication slot old: the manifest does not have it, and every member keeps WAL for it. To drop it, set postgres.configuration.permanent_slots.old to null
---
manifest: { postgres: { configuration: { slots: { cdc: { type: physical } } } } }
plan: |
  [] -> #1 configure, configuration.slots.cdc.type (not set) → "physical"
  blocked: postgres.slots: Patroni has slots under permanent_slots too, and then ignores those under slots; expected all slots in one place. To do: Declare those of permanent_slots in postgres.slots, and set postgres.configuration.permanent_slots to null.
  note: the replication slot old: the manifest does not have it, and every member keeps WAL for it. To drop it, set postgres.configuration.permanent_slots.old to null
