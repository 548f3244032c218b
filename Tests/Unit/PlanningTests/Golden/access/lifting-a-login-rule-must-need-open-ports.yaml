# These were ordinary reloads and recreations, without a hazard.
applied: { postgres: { roles: { reports: { from: [10.0.8.0/24], tls: true } } } }
seen: { catalog: { roles: { reports: { login: true, inherits: true } } } }
manifest: { postgres: { roles: { reports: { from: [10.0.8.0/23] } } } }
plan: |
  [] -> #1 reload:postgres-2@node-2, hazard open-ports, reports.from 10.0.8.0/24 → 10.0.8.0/23
  [1] -> #2 reload:postgres-3@node-3, hazard open-ports, reports.from 10.0.8.0/24 → 10.0.8.0/23
  [2] -> #3 reload:postgres-1@node-1, hazard open-ports, reports.from 10.0.8.0/24 → 10.0.8.0/23
only: [reload]
---
manifest: { postgres: { roles: { reports: { from: [10.0.8.0/24], tls: false } } } }
plan: |
  [] -> #1 reload:postgres-2@node-2, hazard open-ports, reports.tls true → false
  [1] -> #2 reload:postgres-3@node-3, hazard open-ports, reports.tls true → false
  [2] -> #3 reload:postgres-1@node-1, hazard open-ports, reports.tls true → false
only: [reload]
---
# A narrower rule needs no hazard.
manifest: { postgres: { roles: { reports: { from: [10.0.8.0/25], tls: true } } } }
plan: |
  [] -> #1 reload:postgres-2@node-2, reports.from 10.0.8.0/24 → 10.0.8.0/25
  [1] -> #2 reload:postgres-3@node-3, reports.from 10.0.8.0/24 → 10.0.8.0/25
  [2] -> #3 reload:postgres-1@node-1, reports.from 10.0.8.0/24 → 10.0.8.0/25
only: [reload]
---
applied: { secrets: { authority: { env: C } }, tls: { authority: managed, clients: require } }
manifest: { tls: { clients: null } }
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, hazard open-ports, environment.ALLOW_NOSSL  → true
  [1] -> #2 recreate:postgres-3, replicaRestart, hazard open-ports, environment.ALLOW_NOSSL  → true
  [] -> #3 recreate:postgres-1, replicaRestart, hazard open-ports, environment.ALLOW_NOSSL  → true
only: [recreate]
