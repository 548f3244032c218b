seen: { etcd-1 etcd-2 etcd-3: lost }
only: [blocked]
plan: |
  blocked: [etcd-not-declared] postgres-1: it is the leader, but the project has no etcd; expected the etcd that the members use, declared in etcd.members. To do: The members would not find their cluster in a new etcd. If they use an external etcd, declare it instead of etcd.image and etcd.members: etcd: { endpoints: [HOST:PORT] }.
