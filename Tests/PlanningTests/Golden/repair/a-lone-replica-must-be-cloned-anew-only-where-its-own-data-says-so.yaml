applied: { postgres: { replicas: 1, members: { postgres-3: null } } }
seen: { postgres-2: { replicationState: null, container: { startedAt: 9000 } } }
plan: |
  note: postgres-2: it is running but does not stream, and no replica streams from postgres-1. Check the network, the settings and the disks before you copy its data again; Matriarch does not touch it
  alarm: postgres-2 is running but does not stream
---
seen: { postgres-2: { timeline: 2 } }
plan: |
  [] -> #1 reinitialize:postgres-2, dataLoss, hazard data-loss, it is running but does not stream; its data is on timeline 2, the leader's on 1: it may hold rows that no other member has
---
seen: { postgres-2: { timeline: 1, state: start failed } }
plan: |
  [] -> #1 reinitialize:postgres-2, dataLoss, hazard data-loss, it failed to start; its data is replaced by a copy of the leader's
