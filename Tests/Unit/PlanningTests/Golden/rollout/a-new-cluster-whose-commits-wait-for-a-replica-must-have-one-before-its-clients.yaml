applied: nothing
manifest:
  postgres: { configuration: { synchronous_mode: true, synchronous_mode_strict: true } }
only: [add, database]
plan: |
  [] -> #1 add:postgres-2, postgres-2 does not exist
  [] -> #2 add:postgres-3, postgres-3 does not exist
  [1,2] -> #3 database:crm, database crm has not been prepared yet; existing objects and data are kept
