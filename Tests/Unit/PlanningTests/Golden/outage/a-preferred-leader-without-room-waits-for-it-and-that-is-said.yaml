# The lead went to a server with 67 MB free, and back there with each apply.
applied: { rollout: { preferredLeader: postgres-3 } }
seen: { node-3: { freeSpace: 67MiB, diskSize: 15GiB } }
plan: |
  note: [preferred-leader-pending] postgres-3 is the preferred leader. The switchover is postponed until there is enough disk space: node-3 has 67 MiB free
