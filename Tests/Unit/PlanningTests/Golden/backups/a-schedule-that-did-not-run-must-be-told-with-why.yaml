from: bases/with-backups
seen:
  backups@node-1: { lastRun: { error: There is no room left on the disk. } }
  node-1 node-2 node-3: { clock: 118000 }
concerns: |
  exit 1
  critical backup backups: the latest backup is 31 hours old; the backup program reports: There is no room left on the disk. To do: matriarch backup create
---
manifest: { backups: { schedule: "0 1 * * 7" } }
concerns: |
  exit 1
  critical backup backups: the last backup failed; the backup program reports: There is no room left on the disk. To do: matriarch backup create
---
# From before the newest backup: each night since another leader had made a good one.
from: bases/with-backups
seen:
  backups@node-1:
    { lastRun: { error: The backup was interrupted., end: "1970-01-01T01:00:00Z" } }
concerns: |
  exit 0
