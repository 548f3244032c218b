# A list of libraries from another tool's template. It replaces Spilo's: pg_cron, timescaledb, pg_stat_kcache, bg_mon,
# pgextwlist, pg_auth_mon and set_user are no longer loaded.
right: It is said that Spilo's own libraries go, or they stay.
before.yaml: {}
cluster.yaml:
  postgres: { spiloConfiguration: { postgresql: { parameters: { shared_preload_libraries: "pg_stat_statements, auto_explain, pgaudit" } } } }
world: { applied: before.yaml }
run: sh -c 'matriarch validate cluster.yaml; matriarch plan cluster.yaml'
has: 'pg_cron|timescaledb|bg_mon|\bSpilo\b.*(list|librar|load)|(list|librar|load).*\bSpilo\b'
