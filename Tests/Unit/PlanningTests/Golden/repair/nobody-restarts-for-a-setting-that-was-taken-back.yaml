# The lab: Patroni sees it a turn later, and of a deleted setting Postgres says so for ever.
manifest: { postgres: { configuration: { postgresql: { parameters: { huge_pages: null } } } } }
seen:
  postgres-1: { pendingRestart: true, pendingParameters: { huge_pages: { old: try, new: try } } }
plan: nothing
---
seen: { postgres-1: { pendingParameters: { huge_pages: { new: "on" } } } }
plan: nothing
