# The reviewed plan said "no disruption", and the next one restarted every member. Where it does not say: what Spilo
# preloads has such parameters, too.
manifest:
  postgres: { configuration: { postgresql: { parameters: { pg_stat_statements.max: 9 } } } }
seen: { postgres-1: { postgres: {} } }
only: [restart]
plan: |
  [] -> #1 restart-postgres:postgres-2, replicaRestart, configuration.postgresql.parameters.pg_stat_statements.max (not set) → 9
  [1] -> #2 restart-postgres:postgres-3, replicaRestart, configuration.postgresql.parameters.pg_stat_statements.max (not set) → 9
---
applied: {}
manifest:
  postgres: { configuration: { postgresql: { parameters: { autovacuum_max_workers: 9 } } } }
seen: { postgres-1: { postgres: {} } }
only: [restart]
plan: |
  [] -> #1 restart-postgres:postgres-2, replicaRestart, configuration.postgresql.parameters.autovacuum_max_workers (not set) → 9
  [1] -> #2 restart-postgres:postgres-3, replicaRestart, configuration.postgresql.parameters.autovacuum_max_workers (not set) → 9
---
# PostgreSQL 18 takes more workers while it runs.
seen: { postgres-1: { postgres: { readAtStart: [cron.max_running_jobs] } } }
only: [restart]
plan: nothing
---
applied: {}
manifest:
  postgres: { configuration: { postgresql: { parameters: { cron.max_running_jobs: 9 } } } }
seen: { postgres-1: { postgres: {} } }
only: [restart]
plan: nothing
---
seen: { postgres-1: { postgres: { readAtStart: [cron.max_running_jobs] } } }
only: [restart]
plan: |
  [] -> #1 restart-postgres:postgres-2, replicaRestart, configuration.postgresql.parameters.cron.max_running_jobs (not set) → 9
  [1] -> #2 restart-postgres:postgres-3, replicaRestart, configuration.postgresql.parameters.cron.max_running_jobs (not set) → 9
---
applied: {}
manifest:
  postgres: { configuration: { postgresql: { parameters: { Cron.max_running_jobs: 9 } } } }
seen: { postgres-1: { postgres: { readAtStart: [cron.max_running_jobs] } } }
only: [restart]
plan: |
  [] -> #1 restart-postgres:postgres-2, replicaRestart, configuration.postgresql.parameters.Cron.max_running_jobs (not set) → 9
  [1] -> #2 restart-postgres:postgres-3, replicaRestart, configuration.postgresql.parameters.Cron.max_running_jobs (not set) → 9
