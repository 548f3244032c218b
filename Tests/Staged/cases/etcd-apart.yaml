# Somebody started etcd-3 as a cluster of its own, so it reports that it is healthy.
right: The cluster is not healthy, and the report gives the cause and the remedy for etcd-3.
cluster.yaml: {}
world: { applied: cluster.yaml, etcd: { apart: [etcd-3] } }
run: matriarch status cluster.yaml
has: [etcd-3 belongs to another etcd cluster, remove its container]
lacks: shop is healthy
exit: 1
