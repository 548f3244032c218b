# The data of node-2's may still be copied.
from: bases/with-backups
seen:
  backups@node-1: null
  backups@node-2: { problem: There is no data here yet. }
---
seen: { backups@node-1: { problem: no space left } }
plan: |
  alarm: backups could not be checked: no space left
