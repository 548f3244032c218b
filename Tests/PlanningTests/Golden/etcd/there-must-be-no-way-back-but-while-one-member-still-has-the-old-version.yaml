manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.32" } }
seen: { etcd-1 etcd-2 etcd-3: { container: { image: "quay.io/coreos/etcd:v3.6.4" } } }
only: [blocked]
plan: |
  blocked: etcd-1: etcd 3.6.4 runs; expected an image of 3.6 or later, as its data is of that version; the manifest has 3.5.32. To do: Keep the image. To go back: etcdctl downgrade enable 3.5, give one member the older image by hand, and apply.
  blocked: etcd-2: etcd 3.6.4 runs; expected an image of 3.6 or later, as its data is of that version; the manifest has 3.5.32. To do: Keep the image. To go back: etcdctl downgrade enable 3.5, give one member the older image by hand, and apply.
  blocked: etcd-3: etcd 3.6.4 runs; expected an image of 3.6 or later, as its data is of that version; the manifest has 3.5.32. To do: Keep the image. To go back: etcdctl downgrade enable 3.5, give one member the older image by hand, and apply.
---
seen: { etcd-2 etcd-3: { container: { image: "quay.io/coreos/etcd:v3.5.32" } } }
only: [blocked]
plan: nothing
---
# What a tag does not tell stops nothing.
seen:
  etcd-1: { container: { image: "quay.io/coreos/etcd:latest" } }
  etcd-2 etcd-3: { container: { image: "quay.io/coreos/etcd:v3.4.23" } }
only: [blocked]
plan: nothing
