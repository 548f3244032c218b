applied: nothing
command: restore --to latest --in-place
procedure: |
  refused: refused because the cluster does not exist on its servers. It has to be recreated, and anything that clients write before the restore finishes will be lost. To proceed, add --accept data-loss
---
command: restore --to latest --in-place --accept data-loss --dry-run
procedure: |
  refused: the cluster does not exist on its servers. Without --dry-run, it would be recreated and then restored from object storage
---
command: restore --to latest --in-place --accept data-loss
procedure: |
  crm does not exist on its servers, so it will be recreated and then restored
  goal: manifest
---
# The empty cluster has a backup of its own by now, which is the newest one.
from: bases/with-backups
stored:
  - { place: "75123", reachesTo: "1970-01-01T02:46:00Z", backups: [{ name: base_1, finish: "1970-01-01T01:00:00Z" }], isCurrent: true }
  - { place: "64012", reachesTo: "1970-01-01T00:10:00Z", backups: [{ name: base_1, finish: "1970-01-01T01:00:00Z" }] }
command: continue
procedure: |
  crm: listing the backups in object storage
  archive the pending WAL on node-1
  goal: restore latest from system("64012"), without asking again
---
# Clients must not mistake the empty database for the original.
command: fail
procedure: |
  crm was not restored; its data is still in object storage. Stopping the empty database so that clients do not mistake it for the original
  goal: stopped, without asking again
