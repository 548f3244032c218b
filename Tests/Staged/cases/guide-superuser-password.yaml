# The samples of docs/operate/secrets.md: the superuser's secret has a new value.
right: With the hazard accepted, the plan changes the password and recreates the members.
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
  secrets: { superuser: { env: null, command: [echo, another-staged-password] } }
  postgres:
    members: *members
world:
  applied: before.yaml
run: matriarch plan cluster.yaml --accept passwords
has: [password, postgres-3]
lacks: another-staged-password
exit: 0
