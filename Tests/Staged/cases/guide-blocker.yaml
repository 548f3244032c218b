# The sample of a blocker in docs/change/apply.md: HAProxy is to get a port that a program outside docker has.
right: The plan is blocked, and names the port and the program.
before.yaml: {}
cluster.yaml: { haproxy: { ports: { write: 6000 } } }
world: { applied: before.yaml, servers: { a: { listens: { nginx: ["0.0.0.0:6000"] } } } }
run: matriarch plan cluster.yaml
has: ["6000", nginx, blocked]
