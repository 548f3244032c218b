# Somebody started etcd-3 as a cluster of its own. It has another cluster id, and calls itself healthy.
right: The cluster is not healthy, and etcd-3 is named as the one that does not belong to it.
cluster.yaml: {}
world: { applied: cluster.yaml, etcd: { apart: [etcd-3] } }
run: matriarch status cluster.yaml
has: etcd-3
lacks: shop is healthy
exit: 1
