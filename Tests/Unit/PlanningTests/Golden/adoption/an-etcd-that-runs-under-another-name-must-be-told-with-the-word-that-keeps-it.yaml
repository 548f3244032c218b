# With README's names a new etcd was planned, and every member of Postgres made anew for it.
seen:
  etcd-2:
    { container: { service: etcd, managedBy: null, environment: { ETCD_NAME: etcd } } }
only: [etcd.members]
plan: |
  note: [existing-etcd-member] node-2 already runs an etcd member named etcd. To keep that member, use its name instead of etcd-2 under etcd.members
