# `replicas` was lowered, and the member that had to go had 10 MB more than the one that led then.
from: bases/members-have-lost-etcd
manifest: { postgres: { replicas: 1, members: { postgres-2: null } } }
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared
  blocked: [scale-down-without-leader] postgres-2: this member is not in the manifest, and there is no leader; expected the member to stay in the manifest, because it may have the newest data. To do: If the member belongs to the cluster, leave it in the manifest until there is a leader. If not, move it to another compose project.
  alarm: writes are failing because no member reports being the leader
---
seen: { etcd-1 etcd-2 etcd-3: lost }
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared
  [1] -> #2 create:etcd-1@node-1, etcd does not exist yet
  [1] -> #3 create:etcd-2@node-2, etcd does not exist yet
  [1] -> #4 create:etcd-3@node-3, etcd does not exist yet
  blocked: [scale-down-without-leader] postgres-2: this member is not in the manifest, and there is no leader; expected the member to stay in the manifest, because it may have the newest data. To do: If the member belongs to the cluster, leave it in the manifest until there is a leader. If not, move it to another compose project.
  alarm: writes are failing because no member reports being the leader
