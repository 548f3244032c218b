# The sample of docs/operate/secrets.md: the secret of an application's role has a new value.
right: The plan sets the role's password, and does not show it.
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
cluster.yaml:
  <<: *before
  secrets: { app: { command: [echo, another-staged-password] } }
  postgres:
    members: *members
    roles: { app: { password: { secret: app } } }
world:
  applied: before.yaml
  completed: true
  postgres: { sql: [CREATE DATABASE shop] }
run: matriarch plan cluster.yaml
has: [app, password]
lacks: another-staged-password
exit: 0
