# A replica was away for longer than max_slot_wal_keep_size allows. Its log came from the archive since.
right: The plan makes its slot on the leader anew, and neither restarts the replica nor copies it.
cluster.yaml: { postgres: { image: "ghcr.io/zalando/spilo-18:4.1-p2" } }
world:
  applied: cluster.yaml
  patroni: { server: 180001, members: { postgres-3: { replication_state: null } } }
  docker:
    activity:
      postgres-3: |-
        {"copies": 0}
        2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,FATAL,55000,"could not start WAL streaming: ERROR:  can no longer access replication slot ""postgres_3""",,
run: matriarch plan cluster.yaml
has: ["replication slot.*drop and recreate the slot of postgres-3"]
lacks: [restart, reinitialize, data-loss]
---
right: A slot that fills the disk of a replica is dropped there. The leader may have another one of that name.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    activity:
      postgres-1: '{"copies": 0}'
      postgres-2: '{"slot": {"name": "warehouse", "active": false, "held": 151397597184, "growth": 1048576}}'
run: matriarch status cluster.yaml
has: ["matriarch psql cluster.yaml --member postgres-2 -- -c .SELECT pg_drop_replication_slot..warehouse"]
