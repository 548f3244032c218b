manifest:
  postgres:
    members:
      postgres-1: { ports: &new { postgres: 6432, patroni: 9008 } }
      postgres-2: { ports: *new }
      postgres-3: { ports: *new }
  haproxy: { ports: { write: 6000 } }
only: [blocked]
plan: |
  blocked: [proxy-would-lose-leader] haproxy on node-1: this service cannot reach the next leader, postgres-2, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
  blocked: [proxy-would-lose-leader] haproxy on node-2: this service cannot reach the next leader, postgres-2, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
  blocked: [proxy-would-lose-leader] haproxy on node-3: this service cannot reach the next leader, postgres-2, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
---
# The next leader stays where it is.
manifest:
  postgres:
    members:
      postgres-2: { ports: &old { postgres: 5432, patroni: 8008 } }
      postgres-3: { ports: *old }
only: [blocked]
plan: nothing
