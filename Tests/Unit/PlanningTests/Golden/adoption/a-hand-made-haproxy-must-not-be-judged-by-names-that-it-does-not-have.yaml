# During a take-over, plan said that nobody could write, and apply ended with 1.
seen:
  haproxy: { container: { managedBy: null, mounts: [] }, postgres-1: null, postgres-2: null, postgres-3: null }
concerns: |
  exit 0
  warning unasked haproxy on node-1: haproxy on node-1 was created manually, so Matriarch cannot tell whether it works
  warning unasked haproxy on node-2: haproxy on node-2 was created manually, so Matriarch cannot tell whether it works
  warning unasked haproxy on node-3: haproxy on node-3 was created manually, so Matriarch cannot tell whether it works
---
seen: { haproxy@node-1: refused }
concerns: |
  exit 0
  warning unasked haproxy on node-1: haproxy on node-1 was created manually, so Matriarch cannot tell whether it works
  warning unasked haproxy on node-2: haproxy on node-2 was created manually, so Matriarch cannot tell whether it works
  warning unasked haproxy on node-3: haproxy on node-3 was created manually, so Matriarch cannot tell whether it works
