# The image's variables were copied from a compose file, but Matriarch replaces the entrypoint that reads them.
right: A warning says that the variable has no effect.
cluster.yaml:
  pooler: { image: "edoburu/pgbouncer:v1.26.1-p0", nodes: [a, b], environment: { POOL_MODE: session, MAX_CLIENT_CONN: 5000 } }
world: { servers: { a: { address: 192.0.2.1, private: 10.0.0.1 }, b: { address: 192.0.2.2, private: 10.0.0.2 }, c: { address: 192.0.2.3, private: 10.0.0.3 } } }
run: sh -c 'matriarch validate cluster.yaml; matriarch plan cluster.yaml; matriarch render cluster.yaml | grep ^pool_mode'
check: '"POOL_MODE" in out or "pool_mode = session" in out'
---
right: Other variables cause no warning.
cluster.yaml: { pooler: { image: "edoburu/pgbouncer:v1.26.1-p0", nodes: [a, b], environment: { TZ: UTC } } }
run: matriarch validate cluster.yaml
lacks: warning|error
exit: 0
