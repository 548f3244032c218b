applied: { postgres: { replicas: 3 } }
manifest: { postgres: { replicas: 2, deleteVolumes: true } }
only: [remove]
plan: |
  [] -> #1 remove:postgres-4, dataLoss, hazard data-loss, no longer in the manifest
  [1] -> #2 remove-files:node-1, no longer in the manifest
---
applied: { postgres: { replicas: 1, members: null } }
manifest: { postgres: { replicas: 0 } }
only: [remove]
plan: |
  [] -> #1 remove:postgres-2, replicaRestart, hazard single-copy, no longer in the manifest
  [1] -> #2 remove-files:node-2, no longer in the manifest
---
# One missed question made it look ill, and it was removed unaccepted.
seen: { postgres-2: no answer within 3 s }
only: [remove]
plan: |
  [] -> #1 remove:postgres-2, replicaRestart, hazard single-copy, no longer in the manifest
  [] -> #2 remove-files:node-2, no longer in the manifest
