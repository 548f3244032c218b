applied: { postgres: { replicas: 3 } }
manifest: { postgres: { replicas: 2 } }
only: ["remove:"]
plan: |
  [] -> #1 remove:postgres-4, replicaRestart, no longer in the manifest
---
seen: { postgres-4: { container: { managedBy: null } } }
only: ["remove:"]
plan: |
  [] -> #1 remove:postgres-4, replicaRestart, hazard adopt, no longer in the manifest
