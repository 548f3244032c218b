applied: { rollout: { preferredLeader: postgres-1 } }
manifest:
  postgres: { members: { postgres-1: { ports: { postgres: 6432, patroni: 9008 } } } }
only: [blocked]
plan: nothing
---
manifest: { haproxy: { ports: { stats: 7100 } } }
only: [blocked]
plan: |
  blocked: [proxy-would-lose-leader] haproxy on node-1: this service cannot reach the next leader, postgres-1, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
  blocked: [proxy-would-lose-leader] haproxy on node-2: this service cannot reach the next leader, postgres-1, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
  blocked: [proxy-would-lose-leader] haproxy on node-3: this service cannot reach the next leader, postgres-1, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
