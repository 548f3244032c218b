from: bases/a-quorum-of-standbys
seen: { postgres-2: { role: replica, tags: { nosync: true } } }
command: switchover --to postgres-2
plan: |
  blocked: [candidate-not-eligible] postgres-2: it is not a synchronous standby; expected a healthy replica that can be promoted. To do: Choose another member, or wait until this member can be promoted.
---
seen: { postgres-2: { tags: { sync_priority: 0 } } }
plan: |
  blocked: [candidate-not-eligible] postgres-2: it is not a synchronous standby; expected a healthy replica that can be promoted. To do: Choose another member, or wait until this member can be promoted.
---
seen: { postgres-2: { tags: { nosync: null } } }
plan: |
  blocked: [candidate-not-eligible] postgres-2: it is not a synchronous standby; expected a healthy replica that can be promoted. To do: Choose another member, or wait until this member can be promoted.
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
command: apply
only: [switchover]
plan: |
  [] -> #1 switchover:postgres-3, writePause, postgres-1 is the leader and must be recreated
