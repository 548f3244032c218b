seen: { postgres-3: { state: creating replica, replicationState: null } }
plan: |
  note: [member-left-alone] postgres-3 is skipped in this plan: it is being cloned. No other member is taken down until this member is healthy
---
manifest: { postgres: { members: { postgres-3: { environment: { LOG_LEVEL: debug } } } } }
plan: |
  [] -> #1 write:node-3, compose.yaml (differs) → as declared
  note: [change-postponed] postgres-3 has to wait: it is being cloned. Changes to environment.LOG_LEVEL are postponed until the member is healthy, as are steps that take other members down
