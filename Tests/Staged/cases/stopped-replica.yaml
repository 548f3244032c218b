# The manual's pictures of a status show this.
right: A replica that has stopped is the cause in the first line.
cluster.yaml:
  nodes:
    { a: null, b: null, c: null,
      db-1: { address: 192.0.2.1, privateAddress: 10.0.0.1 },
      db-2: { address: 192.0.2.2, privateAddress: 10.0.0.2 },
      db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 } }
  etcd: { members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } } }
  haproxy: { nodes: [db-1, db-2, db-3] }
  postgres:
    members: { postgres-1: { node: db-1 }, postgres-2: { node: db-2 }, postgres-3: { node: db-3 } }
world: { applied: cluster.yaml, servers: { db-3: { containers: { postgres-3: { state: exited, exit: 137 } } } } }
run: matriarch status cluster.yaml
has: "^shop is degraded: postgres-3 is not running"
exit: 1
