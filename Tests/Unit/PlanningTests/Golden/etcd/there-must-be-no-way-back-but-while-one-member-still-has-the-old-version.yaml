manifest: { etcd: { image: "quay.io/coreos/etcd:v3.5.32" } }
seen: { etcd-1 etcd-2 etcd-3: { container: { image: "quay.io/coreos/etcd:v3.6.4" } } }
only: [blocked]
plan: |
  blocked: [etcd-version-change-unsupported] etcd-1: it runs etcd 3.6.4; expected etcd 3.6 or later, because an older version cannot use its data. The manifest specifies 3.5.32. To do: Keep the current image. To downgrade, run etcdctl downgrade enable 3.5, manually switch one member to the older image, and apply.
  blocked: [etcd-version-change-unsupported] etcd-2: it runs etcd 3.6.4; expected etcd 3.6 or later, because an older version cannot use its data. The manifest specifies 3.5.32. To do: Keep the current image. To downgrade, run etcdctl downgrade enable 3.5, manually switch one member to the older image, and apply.
  blocked: [etcd-version-change-unsupported] etcd-3: it runs etcd 3.6.4; expected etcd 3.6 or later, because an older version cannot use its data. The manifest specifies 3.5.32. To do: Keep the current image. To downgrade, run etcdctl downgrade enable 3.5, manually switch one member to the older image, and apply.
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
