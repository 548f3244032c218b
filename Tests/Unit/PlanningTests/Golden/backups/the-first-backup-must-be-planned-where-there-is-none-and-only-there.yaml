from: bases/with-backups
seen: { backups@node-1: { backups: { 0: { backups: [] } } } }
plan: |
  [] -> #1 backup, there is no backup of the current data
---
# It may have one.
seen: { backups@node-1: { store: The store cannot be reached. } }
plan: |
  alarm: the backups in object storage could not be listed; the backup program reports: The store cannot be reached
---
# So may that of a leader that has the program and does not answer.
from: bases/with-backups
seen: { backups@node-1: null }
plan: nothing
