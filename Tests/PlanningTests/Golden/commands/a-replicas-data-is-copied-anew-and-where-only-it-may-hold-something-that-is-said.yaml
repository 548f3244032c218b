seen: { postgres-3: { startedAt: "9:00" } }
command: rebuild postgres-3
plan: |
  [] -> #1 reinitialize:postgres-3, replicaRestart, its data is replaced by a copy of the leader's
---
seen: { postgres-3: { startedAt: "10:00" } }
plan: nothing
---
command: rebuild postgres-1
plan: |
  blocked: postgres-1: it leads; expected a replica. To do: First hand over the lead: matriarch switchover.
---
seen: { postgres-3: { timeline: 7 } }
command: rebuild postgres-3
plan: |
  [] -> #1 reinitialize:postgres-3, dataLoss, hazard data-loss, its data is on timeline 7, the leader's on 1: it may hold rows that no other member has
