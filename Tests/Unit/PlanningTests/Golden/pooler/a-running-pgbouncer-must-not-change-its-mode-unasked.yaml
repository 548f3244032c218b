# Transaction mode was the default. It gave one client's session to another.
applied: { pooler: { image: "pgbouncer:1.26.2", nodes: [node-1], settings: { pool_mode: transaction } } }
manifest: { pooler: { settings: null } }
plan: |
  [] -> #1 reload:pooler@node-1, hazard pool-mode, pooler/read.ini (differs) → as declared; pooler.poolSize 37 → 75; pooler.settings.min_pool_size 2 → 0; pooler.settings.pool_mode transaction → session; pooler.settings.server_lifetime (not set) → 0
  impact: lower limits: PgBouncer changes to session mode: a switchover disconnects its clients, and each instance serves at most 73 clients of a role. To keep transaction mode, add this line under pooler: settings: { pool_mode: transaction }
---
# Until the reload, a switchover holds the clients.
command: switchover --to postgres-2
only: [switchover]
details: |
  switchover:postgres-2
    does patroni switchover from=postgres-1 to=postgres-2
    while clients wait at the pooler on node-1
    if switchover_possible from=postgres-1 to=postgres-2
    if others_streaming member=postgres-1
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until leads member=postgres-2
---
applied: { pooler: { image: "pgbouncer:1.26.2", nodes: [node-1] } }
manifest: { pooler: { settings: { pool_mode: transaction } } }
command: apply
only: [pooler]
plan: |
  [] -> #1 reload:pooler@node-1, hazard pool-mode, pooler/read.ini (differs) → as declared; pooler.poolSize 75 → 37; pooler.settings.min_pool_size 0 → 2; pooler.settings.pool_mode session → transaction; pooler.settings.server_lifetime 0 → (not set)
  impact: lower limits: clients share fewer connections (pooler.poolSize: 37)
  impact: changed behavior: PgBouncer changes to transaction mode: clients share sessions, so the application must not use SET, temporary tables, LISTEN or advisory locks outside a transaction. To keep session mode, add this line under pooler: settings: { pool_mode: session }
---
# This reset discards a client's login settings.
manifest: { pooler: { settings: { server_reset_query_always: 1 } } }
only: [unsafe-manifest]
plan: |
  blocked: [unsafe-manifest] pooler.settings.server_reset_query_always: it discards the settings that a client sends at login, such as search_path; expected session mode for applications that keep state in their sessions. To do: Remove this setting, and see docs/setup/pooler.md to choose a mode.
---
# A PgBouncer that the plan has already reloaded into session mode could not be paused.
applied: { pooler: { image: "pgbouncer:1.26.2", nodes: [node-1], settings: { pool_mode: transaction } } }
manifest: { pooler: { settings: null }, postgres: { environment: { TZ: UTC } } }
only: ["reload:pooler", "switchover:"]
details: |
  reload:pooler@node-1
    does container reload node=node-1 role=component service=pooler
    until component_works node=node-1 service=pooler
  switchover:postgres-2
    does patroni switchover from=postgres-1 to=postgres-2
    if switchover_possible from=postgres-1 to=postgres-2
    if others_streaming member=postgres-1
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until leads member=postgres-2
