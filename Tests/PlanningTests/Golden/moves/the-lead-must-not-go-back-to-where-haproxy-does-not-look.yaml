applied: { rollout: { preferredLeader: postgres-1 } }
manifest:
  postgres: { members: { postgres-1: { ports: { postgres: 6432, patroni: 9008 } } } }
only: [blocked]
plan: nothing
---
manifest: { haproxy: { ports: { stats: 7100 } } }
only: [blocked]
plan: |
  blocked: [proxy-would-lose-leader] haproxy on node-1: this service is recreated last because its ports or mounts change, and until then it cannot reach the next leader, postgres-1, at the new address; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
  blocked: [proxy-would-lose-leader] haproxy on node-2: this service is recreated last because its ports or mounts change, and until then it cannot reach the next leader, postgres-1, at the new address; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
  blocked: [proxy-would-lose-leader] haproxy on node-3: this service is recreated last because its ports or mounts change, and until then it cannot reach the next leader, postgres-1, at the new address; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
