seen: { postgres-3: { state: creating replica, replicationState: null } }
plan: |
  note: [member-left-alone] postgres-3: it is being cloned; this plan does not change the member, and takes no other member down until it is healthy
---
manifest: { postgres: { members: { postgres-3: { environment: { LOG_LEVEL: debug } } } } }
plan: |
  [] -> #1 write:node-3, compose.yaml (differs) → as declared
  note: [change-postponed] postgres-3 has to wait: it is being cloned. The change to its environment.LOG_LEVEL is postponed until the member is healthy, as are steps that take other members down
