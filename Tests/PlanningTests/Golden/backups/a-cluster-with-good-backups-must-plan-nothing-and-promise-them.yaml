from: bases/with-backups
plan: nothing
---
only: [ackup, WAL archive, store, restore]
verify: |
  holds: the WAL reaches the store within 1m: none waits longer
  holds: there is a fresh backup: made 60 minutes ago, 3.0 GiB; one can go back 60 minutes
  holds: a backup was restored, and was good: restored 30 minutes ago in 4m10s; 12 s of data would have been lost
status: |
  backups     made 60 minutes ago, 3.0 GiB; one can go back 60 minutes
              restored 30 minutes ago in 4m10s; 12 s of data would have been lost
