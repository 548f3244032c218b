seen: { node-3: { freeSpace: 67MiB, diskSize: 15GiB } }
command: switchover --to postgres-3
plan: |
  [] -> #1 checkpoint:postgres-1, postgres-1 hands over the lead
  [1] -> #2 switchover:postgres-3, writePause, hazard outage, postgres-3 becomes the leader; node-3 has 67 MiB free: once its disk is full, nobody can write
---
seen: { node-1: { freeSpace: 0, diskSize: 15GiB } }
plan: |
  [] -> #1 checkpoint:postgres-1, postgres-1 hands over the lead
  [1] -> #2 switchover:postgres-3, writePause, postgres-3 becomes the leader
  alarm: nobody can write, as no room is left on node-1
