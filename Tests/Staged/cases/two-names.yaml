# A new server d is to get postgres-3. Its name leads to server c, where etcd-3 and HAProxy run.
right: The plan says that c and d are one server, and removes nothing there.
before.yaml: { postgres: { replicas: 1, members: { postgres-3: null } } }
cluster.yaml:
  nodes: { d: { address: new-d.example, privateAddress: 10.0.0.4 } }
  postgres: { members: { postgres-3: { node: d } } }
world: { applied: before.yaml, servers: { c: { names: [new-d.example] } } }
run: matriarch plan cluster.yaml
has: ["^Blockers", c and d, these nodes are the same server]
lacks: [no longer in the manifest, create, reload]
---
right: An apply refuses at once, and does not wait for its own lock.
before.yaml: { postgres: { replicas: 1, members: { postgres-3: null } } }
cluster.yaml:
  nodes: { d: { address: new-d.example, privateAddress: 10.0.0.4 } }
  postgres: { members: { postgres-3: { node: d } } }
world: { applied: before.yaml, servers: { c: { names: [new-d.example] } } }
run: matriarch apply --yes cluster.yaml
has: c and d.* one server
lacks: (?<!b)lock
exit: 3
---
right: The cluster itself is well.
before.yaml: { postgres: { replicas: 1, members: { postgres-3: null } } }
cluster.yaml:
  nodes: { d: { address: new-d.example, privateAddress: 10.0.0.4 } }
  postgres: { members: { postgres-3: { node: d } } }
world: { applied: before.yaml, servers: { c: { names: [new-d.example] } } }
run: matriarch status cluster.yaml
has: [postgres-1 is the leader, c and d.* one server]
lacks: is down
---
right: A replica on a server of its own is added.
before.yaml: { postgres: { replicas: 1, members: { postgres-3: null } } }
cluster.yaml:
  nodes: { d: { address: new-d.example, privateAddress: 10.0.0.4 } }
  postgres: { members: { postgres-3: { node: d } } }
world:
  applied: before.yaml
  servers: { d: { address: 192.0.2.4, private: 10.0.0.4, names: [new-d.example] } }
run: matriarch plan cluster.yaml
has: postgres-3 .*add replica
lacks: ["^Blockers", no longer in the manifest]
