# Its guard waited until it streamed, and then found nothing to mend: the apply ended with 4.
manifest: { postgres: { members: { postgres-3: { environment: { LOG_LEVEL: debug } } } } }
seen: { postgres-3: { replicationState: in archive recovery, patroniVersion: "4.0.7" } }
only: [recreate]
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, environment.LOG_LEVEL (not set) → debug
---
seen: { node-2: timed out }
only: [recreate]
plan: nothing
