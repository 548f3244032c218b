seen: { etcd-1 etcd-2 etcd-3: lost }
only: [blocked]
plan: |
  blocked: [etcd-not-declared] postgres-1: this member is the leader, but the compose project has no etcd; expected the etcd that the members use, declared in etcd.members. To do: If the members use an external etcd, replace etcd.image and etcd.members with etcd: { endpoints: [HOST:PORT] }. A new etcd cluster would not contain their Patroni state.
