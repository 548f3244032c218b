# The sample of docs/setup/extensions.md. The staged PostgreSQL has no pgvector, so it only lists the name as available.
right: The plan creates the extension, and restarts nothing.
before.yaml: &before
  nodes:
    { a: null, b: null, c: null,
      db-1: { address: 192.0.2.1, privateAddress: 10.0.0.1 },
      db-2: { address: 192.0.2.2, privateAddress: 10.0.0.2 },
      db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 } }
  etcd: { members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } } }
  haproxy: { nodes: [db-1, db-2, db-3] }
  secrets: { app: { env: APP_PASSWORD } }
  postgres:
    members: &members { postgres-1: { node: db-1 }, postgres-2: { node: db-2 }, postgres-3: { node: db-3 } }
    roles: { app: { password: { secret: app } } }
    databases: { shop: { owner: app, extensions: [pgcrypto] } }
cluster.yaml:
  <<: *before
  postgres:
    members: *members
    roles: { app: { password: { secret: app } } }
    databases: { shop: { owner: app, extensions: [pgcrypto, vector] } }
world:
  applied: before.yaml
  completed: true
  postgres:
    sql:
      - CREATE DATABASE shop
      - SET allow_system_table_mods = on
      - ALTER VIEW pg_available_extensions RENAME TO packaged_extensions
      - >-
        CREATE VIEW pg_catalog.pg_available_extensions AS
        SELECT name FROM packaged_extensions UNION SELECT 'vector'
run: matriarch plan cluster.yaml
has: ['pgcrypto.*vector']
exit: 0
