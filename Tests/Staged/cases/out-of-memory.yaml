# The limit is too small: the kernel kills sessions, and each time Postgres ends all connections and recovers.
right: postgres-1 runs out of memory.
cluster.yaml: { postgres: { resources: { memory: 1GiB } } }
world: { applied: cluster.yaml, servers: { a: { containers: { postgres-1: { oom: true } } } } }
run: matriarch status cluster.yaml
has: ["needs attention: postgres-1 ran out of memory.*1.0 GiB", "next +give postgres-1 more memory"]
exit: 0
---
right: It happened minutes ago, so somebody has to look now.
cluster.yaml: { postgres: { resources: { memory: 1GiB } } }
world:
  applied: cluster.yaml
  servers: { a: { containers: { postgres-1: { oom: true } } } }
  docker: { activity: { postgres-1: '{"crashed": 300}' } }
run: matriarch status cluster.yaml
has: "needs urgent attention: postgres-1 ran out of memory.*all sessions were terminated 5 min ago"
exit: 1
---
right: shared_buffers is larger than all that the container may have.
cluster.yaml: { postgres: { resources: { memory: 1GiB }, spiloConfiguration: { postgresql: { parameters: { shared_buffers: 2GB } } } } }
run: matriarch validate cluster.yaml
has: shared_buffers is 2GB, but a member's memory limit is 1.0 GiB
---
right: Without autovacuum Postgres stops taking writes one day.
cluster.yaml: { postgres: { configuration: { postgresql: { parameters: { autovacuum: "off" } } } } }
run: matriarch validate cluster.yaml
has: autovacuum is off
