# Of a deleted setting that never was in force, PostgreSQL reports a pending restart until its next start.
manifest: { postgres: { configuration: { postgresql: { parameters: { huge_pages: null } } } } }
seen:
  postgres-1: { pendingRestart: true, pendingParameters: { huge_pages: { old: try, new: try } } }
plan: nothing
---
# The leader runs with the deleted value. After a postponed or interrupted restart, it kept that value for good.
seen: { postgres-1: { pendingParameters: { huge_pages: { old: "off", new: try } } } }
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-2, writePause, postgres-1 is the leader and needs a restart; huge_pages off → try
