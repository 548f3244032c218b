# As long as Patroni listed it, another one was planned, and the cluster was healthy with one copy less.
leader: postgres-2
applied: { postgres: { members: null } }
seen: { postgres-1: removed }
plan: |
  [] -> #1 add:postgres-1, postgres-1 does not exist; the member reuses the data that an earlier postgres-1 left in the volume. If the member fails to stream, rebuild it: matriarch rebuild postgres-1
concerns: |
  exit 1
  critical replica postgres-1: postgres-1 has no container
---
leader: postgres-2
applied: { postgres: { members: null } }
seen: { postgres-3: removed }
plan: |
  [] -> #1 add:postgres-3, postgres-3 does not exist; the member reuses the data that an earlier postgres-3 left in the volume. If the member fails to stream, rebuild it: matriarch rebuild postgres-3
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 has no container
