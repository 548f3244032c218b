seen:
  postgres-2 postgres-3: lost
  postgres-1: { view: { members: { postgres-2: null, postgres-3: null } } }
plan: |
  [] -> #1 add:postgres-2, postgres-2 does not exist
  [] -> #2 add:postgres-3, postgres-3 does not exist
