# During a take-over, plan said that nobody could write, and apply ended with 1.
seen:
  haproxy: { container: { managedBy: null, mounts: [] }, postgres-1: null, postgres-2: null, postgres-3: null }
concerns: |
  exit 0
---
seen: { haproxy@node-1: refused }
concerns: |
  exit 0
