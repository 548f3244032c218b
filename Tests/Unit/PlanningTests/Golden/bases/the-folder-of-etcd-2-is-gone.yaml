applied: { etcd: { dataPath: /srv/etcd } }
seen:
  etcd-2: exited
  node-1: { folders: { etcd-1: /srv/etcd/crm_etcd-1 } }
  node-2:
    folders: { etcd-2: /srv/etcd/crm_etcd-2 }
    disks: { /srv/etcd: { free: 90000MiB, isOnRoot: false, filled: [] } }
  node-3: { folders: { etcd-3: /srv/etcd/crm_etcd-3 } }
