seen: { postgres-3: { state: starting, replicationState: null } }
transition: |
  postgres-3 is starting, for up to 35s
---
seen: { configuration: { ttl: 60 } }
transition: |
  postgres-3 is starting, for up to 65s
---
# Patroni 4.2: replicas that still get data hold back.
seen: { configuration: { ttl: 30, primary_race_backoff: 45 } }
transition: |
  postgres-3 is starting, for up to 80s
---
seen: { configuration: no answer }
transition: |
  postgres-3 is starting, for up to 35s
