# "Postgres stops", and it went on and refused each row.
seen: { node-2: { freeSpace: 3MiB } }
concerns: |
  exit 1
  critical disk node-2: node-2 has 3.0 MiB free in Docker's data directory; postgres-2 will stop when the disk is full. To do: free up disk space on node-2, or enlarge the disk
---
applied: { etcd: { dataPath: /srv/etcd } }
seen:
  node-2:
    folders: { etcd-2: /srv/etcd/crm_etcd-2 }
    disks: { /srv/etcd: { free: 3MiB, isOnRoot: false, filled: [] } }
concerns: |
  exit 1
  critical disk node-2: node-2 has 3.0 MiB free in /srv/etcd; etcd-2 will stop when the disk is full. To do: free up disk space on node-2, or enlarge the disk
---
applied: { etcd: { dataPath: /srv/etcd, members: { etcd-2: null, etcd-3: null } } }
seen:
  node-1:
    folders: { etcd-1: /srv/etcd/crm_etcd-1 }
    disks: { /srv/etcd: { free: 3MiB, isOnRoot: false, filled: [] } }
concerns: |
  exit 1
  critical disk node-1: node-1 has 3.0 MiB free in /srv/etcd; when the disk is full, etcd will stop and writes will fail. To do: free up disk space on node-1, or enlarge the disk
---
applied: { etcd: { members: { etcd-3: null } } }
seen: { node-2: { freeSpace: 3MiB } }
concerns: |
  exit 1
  critical disk node-2: node-2 has 3.0 MiB free in Docker's data directory; when the disk is full, etcd will stop and writes will fail. To do: free up disk space on node-2, or enlarge the disk
