# The sample of docs/setup/applications.md: a running cluster gets roles and a database owner.
right: The plan creates the roles and sets up the database, and restarts nothing.
before.yaml: &before
  nodes:
    { a: null, b: null, c: null,
      db-1: { address: 192.0.2.1, privateAddress: 10.0.0.1 },
      db-2: { address: 192.0.2.2, privateAddress: 10.0.0.2 },
      db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 } }
  etcd: { members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } } }
  haproxy: { nodes: [db-1, db-2, db-3] }
  postgres:
    members: &members { postgres-1: { node: db-1 }, postgres-2: { node: db-2 }, postgres-3: { node: db-3 } }
cluster.yaml:
  <<: *before
  secrets: { shop: { env: APP_PASSWORD }, web: { env: APP_PASSWORD }, reports: { env: APP_PASSWORD } }
  postgres:
    members: *members
    databases: { shop: { owner: shop, extensions: [pgcrypto] } }
    roles:
      shop: { password: { secret: shop } }
      web: { password: { secret: web }, writes: [shop], connectionLimit: 50 }
      reports: { password: { secret: reports }, reads: [shop] }
world:
  applied: before.yaml
  postgres: { sql: [CREATE DATABASE shop] }
run: matriarch plan cluster.yaml
has: [web, reports, pgcrypto]
exit: 0
