# An apply was cut off, and status called the cluster healthy.
seen:
  etcd-1 etcd-3: { members: { etcd-2: null } }
  etcd-2: connection refused
concerns: |
  exit 1
  critical etcd etcd-2: etcd-2 is not in etcd's member list. To do: add the member to etcd again: matriarch apply
