# Without a leader no setting is planned, and replicas with an old image count as broken.
applied: { rollout: { recovery: fast } }
seen: { postgres-1: exited }
manifest: { postgres: { configuration: { postgresql: { parameters: { work_mem: 64MB } } } } }
transition: |
  no member reports being the leader, for up to 35s
---
applied: { rollout: { recovery: fast } }
seen: { postgres-1: exited }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
transition: |
  no member reports being the leader, for up to 35s
---
applied: { rollout: { recovery: fast } }
seen: { postgres-1: exited }
command: stop
transition: |
  no member reports being the leader, for up to 35s
---
command: switchover --to postgres-2
transition: |
  no member reports being the leader, for up to 35s
