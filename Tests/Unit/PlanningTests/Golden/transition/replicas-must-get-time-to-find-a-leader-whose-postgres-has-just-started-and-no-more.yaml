# After etcd was changed, a plan was left that restarted both replicas.
seen:
  postgres-1: { startedAt: "1970-01-01 02:46:40.123456+00:00", answeredAt: 10014 }
  postgres-3: { replicationState: null }
transition: |
  postgres-3 is running but not streaming, for up to 35s
---
seen: { postgres-1: { answeredAt: 10015 } }
transition: nothing
