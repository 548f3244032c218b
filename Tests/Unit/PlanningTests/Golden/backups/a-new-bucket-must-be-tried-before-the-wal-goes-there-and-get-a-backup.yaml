# The archive was switched to a bucket without object lock, and the apply ended with "report a bug".
from: bases/with-backups
manifest: { backups: { store: { s3: { bucket: others, lock: 14 days } } } }
plan: |
  [] -> #1 check-store, the backup settings are changing
  [1] -> #2 write:node-1, backups/store.env (differs) → as declared
  [1] -> #3 write:node-2, backups/store.env (differs) → as declared
  [1] -> #4 write:node-3, backups/store.env (differs) → as declared
  [2,3,4] -> #5 backup, the new storage location has no backup of the current data
