# The replica was away for longer than max_slot_wal_keep_size allows, and has its log from the archive since.
# Its slot on the leader stays invalid until somebody drops it.
right: Drop the slot on the leader, and the replica streams. Each report quotes the cause once.
cluster.yaml: { postgres: { image: "ghcr.io/zalando/spilo-18:4.1-p2" } }
world:
  applied: cluster.yaml
  patroni: { server: 180001, members: { postgres-3: { replication_state: null } } }
  docker:
    activity:
      postgres-3: |-
        {"copies": 0}
        2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,FATAL,55000,"could not start WAL streaming: ERROR:  can no longer access replication slot ""postgres_3""",,
run: sh -c 'matriarch status cluster.yaml; matriarch plan cluster.yaml'
has: "pg_drop_replication_slot|drop .*slot"
# A line of standard error gives the reason for plan's exit code, and is not counted.
check: >-
  [report.count("can no longer access replication slot")
  for report in re.sub(r"(?m)^matriarch: .*", "", out).split("Plan for shop")] == [1, 1]
---
right: On a terminal, the reason for the exit code does not repeat the cause.
cluster.yaml: { postgres: { image: "ghcr.io/zalando/spilo-18:4.1-p2" } }
world:
  applied: cluster.yaml
  patroni: { server: 180001, members: { postgres-3: { replication_state: null } } }
  docker:
    activity:
      postgres-3: |-
        {"copies": 0}
        2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,FATAL,55000,"could not start WAL streaming: ERROR:  can no longer access replication slot ""postgres_3""",,
run: script -qec 'stty cols 500; matriarch plan cluster.yaml' /dev/null
has: see the problems listed above
check: out.count("can no longer access replication slot") == 1
exit: 1
