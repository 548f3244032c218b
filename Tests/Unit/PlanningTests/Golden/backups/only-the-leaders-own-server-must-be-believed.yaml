# Another one says that it leads, and that all is well.
from: bases/with-backups
seen:
  backups@node-1: { backups: { 0: { backups: [] } } }
  backups@node-3: { leads: true, archives: true, store: ok, place: "75123", backups: [] }
plan: |
  [] -> #1 backup, there is no backup of the current data
