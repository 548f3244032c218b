# etcd's disk is slow. The lead has moved every six minutes for three hours.
right: The lead has moved thirty times in three hours.
cluster.yaml: {}
world:
  applied: cluster.yaml
  patroni:
    every: 360
    history: [postgres-2, postgres-3, postgres-1, postgres-2, postgres-1, postgres-3, postgres-1, postgres-2, postgres-3, postgres-1, postgres-2, postgres-1, postgres-3, postgres-1, postgres-2, postgres-3, postgres-1, postgres-2, postgres-1, postgres-3, postgres-1, postgres-2, postgres-3, postgres-1, postgres-2, postgres-1, postgres-3, postgres-2, postgres-3, postgres-1]
    members: { postgres-1: { timeline: 31 }, postgres-2: { timeline: 31 }, postgres-3: { timeline: 31 } }
  docker: { activity: { postgres-1: '{"reign": 200}' } }
run: matriarch status cluster.yaml
has: ["needs urgent attention: the leader has changed 29 times in the last 3 hours|the leader has changed 30 times", "next +check the logs around those changes: matriarch logs cluster.yaml postgres etcd --grep leader"]
lacks: is healthy
---
right: Who moved it by hand some days ago has a healthy cluster.
cluster.yaml: {}
world:
  applied: cluster.yaml
  patroni:
    every: 86400
    history: [postgres-2, postgres-3, postgres-2, postgres-1, postgres-2, postgres-1]
    members: { postgres-1: { timeline: 7 }, postgres-2: { timeline: 7 }, postgres-3: { timeline: 7 } }
run: matriarch status cluster.yaml
has: shop is healthy
exit: 0
