# A list of libraries from another tool's template replaces Spilo's list.
right: A warning names the libraries that are no longer loaded.
before.yaml: {}
cluster.yaml:
  postgres: { spiloConfiguration: { postgresql: { parameters: { shared_preload_libraries: "pg_stat_statements, auto_explain, pgaudit" } } } }
world: { applied: before.yaml }
run: sh -c 'matriarch validate cluster.yaml; matriarch plan cluster.yaml'
has: 'pg_cron|timescaledb|bg_mon|\bSpilo\b.*(list|librar|load)|(list|librar|load).*\bSpilo\b'
