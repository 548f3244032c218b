seen: { postgres-3: { container: { startedAt: 9971 } } }
---
seen: { postgres-3: connection refused }
transition: |
  postgres-3 has just started, for up to 35s
---
seen: { postgres-3: { container: { startedAt: 9970 } } }
transition: nothing
