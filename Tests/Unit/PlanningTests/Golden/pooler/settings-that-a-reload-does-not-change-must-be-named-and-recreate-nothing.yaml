applied:
  pooler: { image: "pgbouncer:1.26.2", nodes: [node-1] }
  postgres: { roles: { web: { connections: 20 } } }
manifest: { postgres: { roles: { web: { connections: null } } } }
only: [pooler]
plan: |
  [] -> #1 reload:pooler@node-1, pooler/read.ini (differs) → as declared
  note: [pooler-restart-needed] PgBouncer keeps enforcing the old connection limit for web until it restarts. Run: matriarch restart pooler
---
applied: { pooler: { image: "pgbouncer:1.26.2", nodes: [node-1, node-2] } }
seen:
  node-1:
    files:
      pooler/write.ini: |
        # Written by Matriarch for cluster crm.
        ignore_startup_parameters = extra_float_digits,options
only: [pooler, PgBouncer]
plan: |
  [] -> #1 reload:pooler@node-1, hazard login-options, pooler/write.ini (differs) → as declared
  note: [pooler-login-options] PgBouncer currently ignores settings in the options connection parameter. After this apply, it will reject clients that send such settings. To make it accept the settings listed in docs/applications.md, run: matriarch restart pooler
