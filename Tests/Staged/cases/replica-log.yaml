# The leader's port is closed to postgres-3. It runs, and gets nothing.
right: status says why and since when, in the words of the replica's own log.
cluster.yaml: {}
world:
  applied: cluster.yaml
  patroni: { members: { postgres-3: { replication_state: null } } }
  docker:
    activity:
      postgres-3: |-
        {"copies": 0}
        2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,FATAL,08006,"could not connect to the primary server: timeout",,
run: matriarch status cluster.yaml
has: ["shop is degraded: postgres-3 is running.*could not connect to the primary server: timeout .logged at 22:14:03 UTC."]
exit: 1
---
right: A plan that anybody may read quotes no log.
cluster.yaml: {}
world:
  applied: cluster.yaml
  patroni: { members: { postgres-3: { replication_state: null } } }
  docker:
    activity:
      postgres-3: |-
        {"copies": 0}
        2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,FATAL,08006,"could not connect to the primary server: timeout",,
run: matriarch plan cluster.yaml --without-secrets
has: ["postgres-3 .*it is running but not streaming", 'shop is degraded \[replica-not-streaming\]']
lacks: could not connect
