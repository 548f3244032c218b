seen: { configuration: { permanent_slots: { old: { type: physical } } } }
plan: |
  note: [not-in-manifest] the replication slot old: the slot is not in the manifest, but every member retains WAL for it. To drop the slot, set postgres.configuration.permanent_slots.old to null
---
manifest: { postgres: { configuration: { slots: { cdc: { type: physical } } } } }
plan: |
  [] -> #1 configure, configuration.slots.cdc.type (not set) → "physical"
  blocked: [slots-key-conflict] postgres.slots: Patroni's configuration also defines slots under permanent_slots, so Patroni would ignore postgres.slots; expected all slots in one place. To do: Move the slots from permanent_slots to postgres.slots, and set postgres.configuration.permanent_slots to null.
  note: [not-in-manifest] the replication slot old: the slot is not in the manifest, but every member retains WAL for it. To drop the slot, set postgres.configuration.permanent_slots.old to null
