applied: { etcd: { image: "quay.io/coreos/etcd:v3.5.26" } }
plan: |
  note: [etcd-version-vulnerable] etcd 3.5.26 has a denial-of-service vulnerability: anyone who can reach its ports can exhaust its memory. Set etcd.image to v3.5.33 or a later 3.5 release, and apply
---
applied: { etcd: { image: "quay.io/coreos/etcd:3.4.45" } }
plan: |
  note: [etcd-version-vulnerable] etcd 3.4.45 no longer receives fixes. Set etcd.image to the latest 3.5 release, and apply
---
applied: { etcd: { image: "quay.io/coreos/etcd:v3.6.14" } }
plan: nothing
---
applied: { etcd: { image: "quay.io/coreos/etcd:latest" } }
plan: nothing
