# Somebody paused Patroni for work by hand, and forgot it.
right: Nobody would take over, so that is the verdict, with the way to end it.
cluster.yaml: {}
world: { applied: cluster.yaml, patroni: { pause: true } }
run: matriarch status cluster.yaml
has: ["needs urgent attention: Patroni is paused", postgres-1 is the leader, "next +when the manual work.*matriarch resume cluster.yaml"]
lacks: is healthy
exit: 1
---
right: Metrics say the same.
cluster.yaml: {}
world: { applied: cluster.yaml, patroni: { pause: true } }
run: matriarch status cluster.yaml --format prometheus
has: ['matriarch_healthy.cluster="shop". 0', 'matriarch_verdict.cluster="shop". 2', 'kind="pause",object="shop". 2']
exit: 0
