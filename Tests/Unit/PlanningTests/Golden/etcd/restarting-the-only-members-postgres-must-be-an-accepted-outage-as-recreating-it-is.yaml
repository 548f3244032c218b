applied: { postgres: { replicas: 0, members: null } }
seen: { postgres-1: { pendingRestart: true } }
plan: |
  [] -> #1 restart-postgres:postgres-1, outage, hazard outage, Patroni shows a pending restart
