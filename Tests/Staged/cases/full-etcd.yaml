# etcd has reached its quota of 2 GB: it raised the alarm NOSPACE and takes no more writes.
right: Its database is full, so that is what is said.
cluster.yaml: {}
world: { applied: cluster.yaml, etcd: { alarm: NOSPACE } }
run: matriarch status cluster.yaml
has: [shop is degraded.*etcd-1 has reached its storage quota, "next +to see the pending changes, run: matriarch plan"]
exit: 1
---
right: An etcd that is ill for another reason is not called full.
cluster.yaml: {}
world: { applied: cluster.yaml, etcd: { reason: RAFT NO LEADER } }
run: matriarch status cluster.yaml
has: etcd-1 is not healthy
lacks: full|NOSPACE
exit: 1
