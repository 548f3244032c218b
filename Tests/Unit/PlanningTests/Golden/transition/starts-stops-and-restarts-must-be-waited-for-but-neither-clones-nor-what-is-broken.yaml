seen: { postgres-3: { state: starting, replicationState: null } }
transition: |
  postgres-3 is starting, for up to 35s
---
seen: { postgres-3: { state: stopping } }
transition: |
  postgres-3 is stopping, for up to 35s
---
seen: { postgres-3: { state: restarting } }
transition: |
  postgres-3 is restarting, for up to 35s
---
seen: { postgres-3: { state: creating replica } }
transition: nothing
---
seen: { postgres-3: { state: stopped } }
transition: nothing
---
seen: { postgres-3: { state: start failed } }
transition: nothing
