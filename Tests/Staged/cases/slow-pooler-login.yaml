# The servers are busy, and a login through PgBouncer takes 4 s. It was reported as an outage after 2 s.
right: A slow login is no outage.
cluster.yaml: { pooler: { image: "edoburu/pgbouncer:v1.26.1-p0", nodes: [a, b], settings: { pool_mode: transaction } } }
world: { applied: cluster.yaml, docker: { pooler: { active: 0, loginSeconds: 4 } } }
run: matriarch status cluster.yaml
has: shop is healthy
lacks: timed out
---
right: A login that also fails the second, longer attempt is an outage.
cluster.yaml: { pooler: { image: "edoburu/pgbouncer:v1.26.1-p0", nodes: [a, b], settings: { pool_mode: transaction } } }
world: { applied: cluster.yaml, docker: { pooler: { active: 0, loginSeconds: 60 } } }
run: matriarch status cluster.yaml
has: "no PgBouncer accepts logins: the login timed out after 6 s"
exit: 1
