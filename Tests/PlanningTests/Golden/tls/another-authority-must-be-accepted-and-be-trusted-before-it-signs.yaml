from: bases/with-tls
secrets: { authority: another-secret-that-is-long-enough-for-it }
plan:
---
seen: { node-3: no route to host }
plan:
only: [authority changes]
