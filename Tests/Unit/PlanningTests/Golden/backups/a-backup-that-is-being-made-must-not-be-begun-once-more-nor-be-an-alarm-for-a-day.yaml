# The lock of an apply had been held for hours, or the step had failed beside the schedule's backup.
from: bases/with-backups
seen:
  backups@node-1: { begun: "1970-01-01T00:46:40Z", backups: { 0: { backups: [] } } }
plan: |
  note: [backup-pending] a backup has been running for 2 hours; the current data cannot be restored until it finishes
---
seen: { node-1 node-2 node-3: { clock: 100000 } }
plan: |
  alarm: the backup that started 27 hours ago has not finished
