# Sessions of an application took all connections that ordinary roles may have.
right: Clients are refused, so the verdict is red, though all members work.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker: { activity: { postgres-1: '{"connections": {"open": 97, "allowed": 97}}' } }
run: matriarch status cluster.yaml
has: "shop is refusing connections: postgres-1 has no connections left: 97 of 97 are in use"
exit: 1
---
right: verify finds it, too.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker: { activity: { postgres-1: '{"connections": {"open": 97, "allowed": 97}}' } }
run: matriarch verify cluster.yaml
has: no +connections are available +postgres-1 has no connections left
exit: 1
---
right: An old transaction is no fault yet, and wakes nobody.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: '{"oldest": {"seconds": 9000, "user": "etl", "application": "nightly", "pid": 71}}'
run: matriarch status cluster.yaml
has: ["needs attention: a transaction by the role etl", "next +if the transaction is not needed.*matriarch psql cluster.yaml and terminate its session: SELECT pg_terminate_backend.71."]
exit: 0
---
right: Sessions that wait for an application's own lock are no trouble.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: '{"transaction": {"seconds": 400, "user": "app", "application": "queue", "pid": 71}, "locks": 3}'
run: matriarch status cluster.yaml
has: shop is healthy
exit: 0
