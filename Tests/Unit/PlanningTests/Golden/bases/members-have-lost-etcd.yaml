# Nobody leads, no Patroni reaches etcd, which was made anew since, and postgres-2 has the newest data.
seen:
  postgres-1 postgres-2 postgres-3:
    { role: replica, replicationState: null, dcsLastSeen: 9000, view: "503" }
  postgres-1: { location: 2000 }
  postgres-2: { location: 3000 }
  postgres-3: { location: 1000 }
  configuration: "503"
  etcd-1 etcd-2 etcd-3: { container: { startedAt: 9100 } }
