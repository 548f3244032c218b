manifest: { etcd: { image: "quay.io/coreos/etcd:v3.6.4" } }
seen: { etcd-1 etcd-2 etcd-3: { container: { image: "quay.io/coreos/etcd:v3.4.23" } } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:quay.io/coreos/etcd:v3.6.4, quay.io/coreos/etcd:v3.6.4 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:quay.io/coreos/etcd:v3.6.4, quay.io/coreos/etcd:v3.6.4 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:quay.io/coreos/etcd:v3.6.4, quay.io/coreos/etcd:v3.6.4 is not on node-3
  blocked: [etcd-version-change-unsupported] etcd-1: it runs etcd 3.4.23; expected an upgrade to 3.5 before 3.6.4, because etcd cannot skip a minor version. To do: First set etcd.image to a 3.5 release and apply. Then upgrade to 3.6.4.
  blocked: [etcd-version-change-unsupported] etcd-2: it runs etcd 3.4.23; expected an upgrade to 3.5 before 3.6.4, because etcd cannot skip a minor version. To do: First set etcd.image to a 3.5 release and apply. Then upgrade to 3.6.4.
  blocked: [etcd-version-change-unsupported] etcd-3: it runs etcd 3.4.23; expected an upgrade to 3.5 before 3.6.4, because etcd cannot skip a minor version. To do: First set etcd.image to a 3.5 release and apply. Then upgrade to 3.6.4.
  note: [etcd-version-vulnerable] etcd 3.6.4 has a denial-of-service vulnerability: anyone who can reach its ports can exhaust its memory. Set etcd.image to v3.6.14 or a later 3.6 release, and apply
---
seen:
  etcd-1 etcd-3: { container: { image: "quay.io/coreos/etcd:v3.5.32" } }
  etcd-2: { container: { image: "quay.io/coreos/etcd:v3.5.16" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:quay.io/coreos/etcd:v3.6.4, quay.io/coreos/etcd:v3.6.4 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:quay.io/coreos/etcd:v3.6.4, quay.io/coreos/etcd:v3.6.4 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:quay.io/coreos/etcd:v3.6.4, quay.io/coreos/etcd:v3.6.4 is not on node-3
  blocked: [etcd-version-change-unsupported] etcd-1: it runs etcd 3.5.32; expected 3.5.32 or later on every member before the upgrade to 3.6.4. To do: First set etcd.image to v3.5.32 or a later 3.5 release and apply. Then upgrade to 3.6.4. After a direct upgrade from an older 3.5 release, etcd 3.6 may mistake voting members for learners and fail to start.
  blocked: [etcd-version-change-unsupported] etcd-2: it runs etcd 3.5.16; expected 3.5.32 or later on every member before the upgrade to 3.6.4. To do: First set etcd.image to v3.5.32 or a later 3.5 release and apply. Then upgrade to 3.6.4. After a direct upgrade from an older 3.5 release, etcd 3.6 may mistake voting members for learners and fail to start.
  blocked: [etcd-version-change-unsupported] etcd-3: it runs etcd 3.5.32; expected 3.5.32 or later on every member before the upgrade to 3.6.4. To do: First set etcd.image to v3.5.32 or a later 3.5 release and apply. Then upgrade to 3.6.4. After a direct upgrade from an older 3.5 release, etcd 3.6 may mistake voting members for learners and fail to start.
  note: [etcd-version-vulnerable] etcd 3.6.4 has a denial-of-service vulnerability: anyone who can reach its ports can exhaust its memory. Set etcd.image to v3.6.14 or a later 3.6 release, and apply
---
manifest: { etcd: { image: "quay.io/coreos/etcd:v3.7.1" } }
seen:
  etcd-1: { container: { image: "quay.io/coreos/etcd:v3.6.11" } }
  etcd-2: { container: { image: "quay.io/coreos/etcd:v3.6.5" } }
  etcd-3: { container: { image: "quay.io/coreos/etcd:v3.7.0" } }
only: [blocked]
plan: |
  blocked: [etcd-version-change-unsupported] etcd-1: it runs etcd 3.6.11; expected 3.6.11 or later on every member before the upgrade to 3.7.1. To do: First set etcd.image to v3.6.11 or a later 3.6 release and apply. Then upgrade to 3.7.1. After a direct upgrade from an older 3.6 release, members of the two versions may not work together.
  blocked: [etcd-version-change-unsupported] etcd-2: it runs etcd 3.6.5; expected 3.6.11 or later on every member before the upgrade to 3.7.1. To do: First set etcd.image to v3.6.11 or a later 3.6 release and apply. Then upgrade to 3.7.1. After a direct upgrade from an older 3.6 release, members of the two versions may not work together.
---
seen:
  etcd-2: { container: { image: "quay.io/coreos/etcd:v3.6.12" } }
  etcd-3: { container: { image: "quay.io/coreos/etcd:v3.6.11" } }
only: [blocked]
plan: nothing
