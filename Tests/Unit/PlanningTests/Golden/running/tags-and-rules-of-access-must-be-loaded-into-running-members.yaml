from: bases/rules-of-access
manifest: { postgres: { tags: { clonefrom: true } } }
only: [postgres-2]
plan: |
  [] -> #1 reload:postgres-2@node-2, environment.SPILO_CONFIGURATION {"postgresql":{"connect_address":"10.0.0.12:5432","parameters":{"bg_mon.listen_address":"0.0.0.0","log_statement":"ddl","shared_buffers":"1GB"},"pg_hba":["local all all trust","host replication x all md5"]},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.12:8008"}} → {"postgresql":{"connect_address":"10.0.0.12:5432","parameters":{"bg_mon.listen_address":"0.0.0.0","log_statement":"ddl","shared_buffers":"1GB"},"pg_hba":["local all all trust","host replication x all md5"]},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.12:8008"},"tags":{"clonefrom":true}}
---
manifest:
  postgres:
    spiloConfiguration: { postgresql: { pg_hba: [local all all trust, host replication y all md5] } }
only: [postgres-2]
plan: |
  [] -> #1 reload:postgres-2@node-2, environment.SPILO_CONFIGURATION {"postgresql":{"connect_address":"10.0.0.12:5432","parameters":{"bg_mon.listen_address":"0.0.0.0","log_statement":"ddl","shared_buffers":"1GB"},"pg_hba":["local all all trust","host replication x all md5"]},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.12:8008"}} → {"postgresql":{"connect_address":"10.0.0.12:5432","parameters":{"bg_mon.listen_address":"0.0.0.0","log_statement":"ddl","shared_buffers":"1GB"},"pg_hba":["local all all trust","host replication y all md5"]},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.12:8008"},"tags":{"clonefrom":true}}
---
# A broken member gets them by the start that it needs anyway.
applied: {}
manifest: { postgres: { tags: { clonefrom: true } } }
seen: { postgres-2: connection refused }
plan: |
  [] -> #1 write:node-1, env/postgres-1.env (differs) → as declared
  [] -> #2 write:node-2, env/postgres-2.env (differs) → as declared
  [] -> #3 write:node-3, env/postgres-3.env (differs) → as declared
  [1,2,3] -> #4 reload:postgres-3@node-3, environment.SPILO_CONFIGURATION {"postgresql":{"connect_address":"10.0.0.13:5432","parameters":{"bg_mon.listen_address":"0.0.0.0"}},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.13:8008"}} → {"postgresql":{"connect_address":"10.0.0.13:5432","parameters":{"bg_mon.listen_address":"0.0.0.0"}},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.13:8008"},"tags":{"clonefrom":true}}
  [4] -> #5 reload:postgres-1@node-1, environment.SPILO_CONFIGURATION {"postgresql":{"connect_address":"10.0.0.11:5432","parameters":{"bg_mon.listen_address":"0.0.0.0"}},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.11:8008"}} → {"postgresql":{"connect_address":"10.0.0.11:5432","parameters":{"bg_mon.listen_address":"0.0.0.0"}},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.11:8008"},"tags":{"clonefrom":true}}
  [1,2,3] -> #6 recreate:postgres-2, replicaRestart, environment.SPILO_CONFIGURATION {"postgresql":{"connect_address":"10.0.0.12:5432","parameters":{"bg_mon.listen_address":"0.0.0.0"}},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.12:8008"}} → {"postgresql":{"connect_address":"10.0.0.12:5432","parameters":{"bg_mon.listen_address":"0.0.0.0"}},"restapi":{"authentication":"(sensitive)","connect_address":"10.0.0.12:8008"},"tags":{"clonefrom":true}}
