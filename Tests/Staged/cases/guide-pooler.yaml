# The sample of docs/setup/pooler.md: a running cluster gets PgBouncer.
right: The plan creates a PgBouncer on two servers.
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
  pooler: { image: "edoburu/pgbouncer:v1.26.1-p0", nodes: [db-1, db-2] }
  postgres:
    members: *members
world:
  applied: before.yaml
  postgres: { sql: [CREATE DATABASE shop] }
  docker: { registry: { "edoburu/pgbouncer:v1.26.1-p0": pooler } }
run: matriarch plan cluster.yaml
has: [pooler, db-1, db-2]
exit: 0
