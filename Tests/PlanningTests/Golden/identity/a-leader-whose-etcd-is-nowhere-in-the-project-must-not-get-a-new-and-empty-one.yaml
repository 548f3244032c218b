seen: { etcd-1 etcd-2 etcd-3: lost }
only: [blocked]
plan: |
  blocked: postgres-1: leads, but the project has no etcd; expected the etcd that the members use, declared in etcd.members. To do: In a new etcd the members would not find their cluster. If theirs is outside of the project, name it in place of image and members: etcd: { endpoints: [HOST:PORT] }.
