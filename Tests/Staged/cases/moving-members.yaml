# Members get other places, and clients have to find the leader all the while.
right: While one server becomes two, HAProxy goes on finding the leader by its name in docker's network.
before.yaml:
  nodes: { a: { privateAddress: null }, b: null, c: null }
  etcd: { members: { etcd-2: null, etcd-3: null } }
  postgres: { replicas: 1, members: { postgres-1: null, postgres-2: null, postgres-3: null } }
  haproxy: { nodes: [a] }
cluster.yaml:
  nodes: { c: null }
  etcd: { members: { etcd-2: null, etcd-3: null } }
  postgres: { replicas: 1, members: { postgres-1: null, postgres-2: null, postgres-3: null } }
  haproxy: { nodes: [a] }
world:
  applied: before.yaml
  servers: { a: { private: 10.0.0.1 }, b: { address: 192.0.2.2, private: 10.0.0.2 } }
run: matriarch plan cluster.yaml
has: ["postgres-1 is still at postgres-1:5432"]
lacks: "at postgres-[12]:543[34]"
---
right: HAProxy that is stopped starts first, and is told where the leader is until that moves.
before.yaml: {}
cluster.yaml: { postgres: { members: { postgres-1: { ports: { postgres: 6433, patroni: 9008 } } } } }
world:
  applied: before.yaml
  servers: { b: { containers: { haproxy: { state: exited } } } }
run: matriarch plan cluster.yaml --no-write-pause
has: ["2  haproxy: start on b", "3  haproxy: reload on b", "postgres-1 is still at 10.0.0.1:5433"]
---
right: A single member is replaced by one on another server, which HAProxy knows before it leads.
before.yaml: { postgres: { replicas: 0, members: { postgres-2: null, postgres-3: null } } }
cluster.yaml: { postgres: { replicas: 0, members: { postgres-1: null, postgres-2: { node: b }, postgres-3: null } } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml
check: >-
  out.index("haproxy: reload on a, b, c") < out.index("postgres-1: switch over to postgres-2  (")
---
right: The lead does not go back to a place that HAProxy learns last.
before.yaml: {}
cluster.yaml:
  rollout: { preferredLeader: postgres-1 }
  haproxy: { ports: { stats: 7100 } }
  postgres: { members: { postgres-1: { ports: { postgres: 6433, patroni: 9008 } } } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml
has: ["^Blockers", "cannot reach the next leader, postgres-1, at its new address"]
