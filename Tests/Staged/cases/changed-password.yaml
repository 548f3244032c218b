# Somebody gave the user of replication another password.
right: status says whose password it is, and how to set it back.
cluster.yaml: {}
world:
  applied: cluster.yaml
  patroni: { members: { postgres-3: { replication_state: null } } }
  docker:
    activity:
      postgres-3: |-
        {"copies": 0}
        2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,FATAL,08006,"could not connect to the primary server: connection to server at ""10.0.0.1"", port 5432 failed: FATAL:  password authentication failed for user ""standby""",,
run: matriarch status cluster.yaml
has: ["password authentication failed for user 'standby'", 'next +reset the password of standby.*password standby']
exit: 1
