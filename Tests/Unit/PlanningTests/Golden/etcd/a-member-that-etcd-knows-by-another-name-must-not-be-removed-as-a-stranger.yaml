seen: { etcd-1 etcd-2 etcd-3: { members: { etcd-1: { name: infra1 } } } }
plan: |
  blocked: [etcd-member-name-mismatch] etcd-1: its name in etcd is infra1; expected the same name in the manifest and in etcd. To do: Declare it under etcd.members as infra1, with service: etcd-1. This does not restart anything.
