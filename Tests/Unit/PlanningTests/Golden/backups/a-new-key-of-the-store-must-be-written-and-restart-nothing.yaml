from: bases/with-backups
secrets: { secret-key: another }
plan: |
  [] -> #1 check-store, the backup settings are changing
  [1] -> #2 write:node-1, backups/store.env (differs) → as declared
  [1] -> #3 write:node-2, backups/store.env (differs) → as declared
  [1] -> #4 write:node-3, backups/store.env (differs) → as declared
details: |
  check-store
    does backup check_store member=postgres-1
    until command_succeeded
  write:node-1
    does files write node=node-1 paths=["backups/store.env"]
    until command_succeeded
  write:node-2
    does files write node=node-2 paths=["backups/store.env"]
    until command_succeeded
  write:node-3
    does files write node=node-3 paths=["backups/store.env"]
    until command_succeeded
