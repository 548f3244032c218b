from: bases/with-backups
seen:
  backups@node-1:
    archiver:
      { oldestWaiting: "1970-01-01T02:36:40+00:00", lastError: The store refuses the key. }
plan: |
  alarm: the WAL of the last 10 minutes has not reached the store: The store refuses the key
concerns: |
  exit 1
  critical backup backups: the WAL of the last 10 minutes has not reached the store: The store refuses the key. To do: see whether the store takes files: matriarch backup list
---
# A file of the log is sent when it is this old, and that takes a moment.
seen: { backups@node-1: { archiver: { oldestWaiting: "1970-01-01T02:45:00+00:00" } } }
plan: nothing
---
from: bases/with-backups
seen: { backups@node-1: { archives: false, mode: "off" } }
plan: |
  alarm: the WAL does not go to the store, as archive_mode is off
---
seen: { backups@node-1: { mode: "on" } }
plan: |
  alarm: the WAL does not go to the store, as the manifest has an archive_command of its own
---
from: bases/with-backups
seen: { backups@node-1: { store: The store cannot be reached. } }
plan: |
  alarm: the store of the backups could not be asked: The store cannot be reached
---
from: bases/with-backups
seen:
  backups@node-1:
    backups:
      0: { proofs: [{ start: "1970-01-01T02:16:40Z", error: The backup is damaged. }] }
plan: |
  note: the last proof by a restore failed: The backup is damaged. Try one: matriarch backup verify
---
# Whoever writes to the store can leave one there.
seen:
  backups@node-1:
    backups: { 0: { proofs: [{ start: "1970-01-01T02:16:40Z", error: null, restored: null }] } }
plan: |
  note: the last proof by a restore failed: it has no result. Try one: matriarch backup verify
---
seen: { backups@node-1: { backups: { 0: { proofs: [] } } } }
plan: |
  note: no backup was ever restored to see whether it can be. Try one: matriarch backup verify
---
# With such a key the bucket had grown for ever, and nobody was told.
from: bases/with-backups
seen:
  backups@node-1:
    { lastRun: { warning: "Old backups cannot be deleted: The store refuses the key." } }
plan: |
  note: Old backups cannot be deleted: The store refuses the key.
