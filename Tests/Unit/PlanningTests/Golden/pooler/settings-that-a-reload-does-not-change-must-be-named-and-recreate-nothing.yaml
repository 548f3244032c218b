applied:
  pooler: { image: "pgbouncer:1.26.2", nodes: [node-1], settings: { pool_mode: transaction } }
  postgres: { roles: { web: { connections: 20 } } }
manifest: { postgres: { roles: { web: { connections: null } } } }
only: [pooler]
plan: |
  [] -> #1 reload:pooler@node-1, pooler/read.ini (differs) → as declared; share of postgres.roles.web.connectionLimit 7 → (not set)
  note: [pooler-restart-needed] PgBouncer keeps enforcing the old connection limit for web until it restarts. Run: matriarch restart pooler
---
applied: { pooler: { image: "pgbouncer:1.26.2", nodes: [node-1, node-2], settings: { pool_mode: transaction } } }
seen:
  node-1:
    files:
      pooler/write.ini: |
        # Written by Matriarch for cluster crm.
        ignore_startup_parameters = extra_float_digits,options
only: [pooler, PgBouncer]
plan: |
  [] -> #1 reload:pooler@node-1, hazard login-options, pooler/write.ini (differs) → as declared; pooler.settings.application_name_add_host (not set) → 0; pooler.settings.client_login_timeout (not set) → 60; pooler.settings.ignore_startup_parameters (not set) → (another value); pooler.settings.log_connections (not set) → 0; pooler.settings.log_disconnections (not set) → 0; pooler.settings.max_client_conn (not set) → 1000; pooler.poolSize (not set) → 18; pooler.settings.max_prepared_statements (not set) → 200; pooler.settings.min_pool_size (not set) → 2; pooler.settings.pool_mode (not set) → transaction; pooler.settings.query_wait_timeout (not set) → 120; pooler.settings.tcp_keepalive (not set) → 1; pooler.settings.tcp_keepcnt (not set) → 3; pooler.settings.tcp_keepidle (not set) → 30; pooler.settings.tcp_keepintvl (not set) → 10; pooler.settings.tcp_user_timeout (not set) → 60000
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's auth_file
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's auth_hba_file
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's auth_query
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's auth_type
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's auth_user
  impact: lower limits: PgBouncer disconnects clients sooner (pooler.settings.client_login_timeout: 60)
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's dns_max_ttl
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's ignore_startup_parameters
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's listen_addr
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's max_client_conn
  impact: lower limits: clients share fewer connections (pooler.poolSize: 18)
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's max_prepared_statements
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's pool_mode
  impact: lower limits: PgBouncer disconnects clients sooner (pooler.settings.query_wait_timeout: 120)
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's server_login_retry
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's tcp_user_timeout
  impact: unknown impact: Matriarch cannot assess the change to PgBouncer's unix_socket_dir
  impact: access lost: PgBouncer refuses logins with options that it ignores today
  note: [pooler-login-options] PgBouncer currently ignores settings in the options connection parameter. After this apply, it will reject clients that send such settings. To make it accept the settings listed in docs/setup/pooler.md, run: matriarch restart pooler
