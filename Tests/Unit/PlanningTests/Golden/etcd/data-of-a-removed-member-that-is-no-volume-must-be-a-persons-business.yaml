seen:
  etcd-1 etcd-3: { members: { etcd-2: null } }
  etcd-2: exited
---
seen:
  etcd-2:
    container:
      mounts: [{ source: { path: /srv/etcd }, target: /etcd-data, isReadOnly: false }]
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared
  blocked: [etcd-data-directory-stale] etcd-2: it was removed from etcd, but /srv/etcd on node-2 still contains its old data; expected a clean data directory, so that the member can rejoin etcd. To do: Remove its container, give the member a new name in etcd.members, and apply. The new member keeps its data in a volume.
  alarm: etcd-2 is not in etcd's member list
