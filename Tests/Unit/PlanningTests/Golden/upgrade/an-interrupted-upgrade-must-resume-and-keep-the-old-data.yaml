applied: { postgres: { version: 17 } }
seen:
  node-1 node-2 node-3: { files: { state/upgrade.json: '{"from":15,"to":17,"isFinished":false}' } }
  postgres-2: connection refused
  postgres-3: exited
  directories@postgres-2 directories@postgres-3: [current 15 7001 1790000000]
plan: |
  [] -> #1 start:postgres-3, its container is stopped
  [1] -> #2 repair:postgres-2, its data has another major version than the leader's
  [2] -> #3 repair:postgres-3, its data has another major version than the leader's
  [] -> #4 upgrade-analyze, pg_upgrade does not keep all statistics
  [3,4] -> #5 upgrade-extensions, pg_upgrade keeps the old versions of extensions
  [5] -> #6 upgrade-finished:node-1, an interrupted apply resumes from this record
  [5] -> #7 upgrade-finished:node-2, an interrupted apply resumes from this record
  [5] -> #8 upgrade-finished:node-3, an interrupted apply resumes from this record
---
# It was rolled back, and the manifest no longer asks for it.
applied: { postgres: { version: 15 } }
seen:
  node-1 node-2 node-3: { files: { state/upgrade.json: '{"from":15,"to":17,"isFinished":false}' } }
  postgres-1 postgres-2 postgres-3: { serverVersion: 150014 }
plan: |
  [] -> #1 forget-upgrade:node-1, the upgrade to PostgreSQL 17 was abandoned
  [] -> #2 forget-upgrade:node-2, the upgrade to PostgreSQL 17 was abandoned
  [] -> #3 forget-upgrade:node-3, the upgrade to PostgreSQL 17 was abandoned
