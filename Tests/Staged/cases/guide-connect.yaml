# The sample of docs/connect.md: a cluster with TLS gets a role for an application.
right: The plan creates the role and makes it the database's owner.
before.yaml: &before
  nodes:
    { a: null, b: null, c: null,
      db-1: { address: 192.0.2.1, privateAddress: 10.0.0.1 },
      db-2: { address: 192.0.2.2, privateAddress: 10.0.0.2 },
      db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 } }
  etcd: { members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } } }
  haproxy: { nodes: [db-1, db-2, db-3] }
  secrets: { authority: { env: AUTHORITY_SECRET }, app: { env: APP_PASSWORD } }
  tls: { ca: managed }
  postgres:
    members: &members { postgres-1: { node: db-1 }, postgres-2: { node: db-2 }, postgres-3: { node: db-3 } }
cluster.yaml:
  <<: *before
  postgres:
    members: *members
    databases: { shop: { owner: app } }
    roles: { app: { password: { secret: app } } }
world:
  applied: before.yaml
  certificates: true
  postgres: { sql: [CREATE DATABASE shop] }
run: matriarch plan cluster.yaml
has: [app, owner]
exit: 0
