# The one server that did not answer was told in yellow, and it was dead.
seen: { node-3: no route to host }
concerns: |
  exit 1
  warning unseen node-3: node-3 could not be checked: no route to host. To do: make node-3 reachable; most changes are blocked until then
---
# Patroni may call it by its container's hostname.
seen:
  postgres-1:
    view: { members: { postgres-3: { name: 542107b321ff, host: 10.0.0.13, port: 5432 } } }
concerns: |
  exit 1
  warning unseen node-3: node-3 could not be checked: no route to host. To do: make node-3 reachable; most changes are blocked until then
---
seen: { postgres-1: { view: { members: { 542107b321ff: null } } } }
concerns: |
  exit 1
  critical replica postgres-3: node-3 is unreachable, and Patroni does not list postgres-3 as running
  warning unseen node-3: node-3 could not be checked: no route to host. To do: make node-3 reachable; most changes are blocked until then
