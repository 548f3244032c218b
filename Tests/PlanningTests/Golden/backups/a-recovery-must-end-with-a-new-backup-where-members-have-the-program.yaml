# The newest one was of the member that was not kept, and `status` was green.
from: bases/with-backups
command: recover --keep postgres-1 postgres-2
plan: nothing
---
seen: { postgres-2: { role: leader } }
plan: |
  [] -> #1 stop:postgres-2, outage, hazard outage, nobody may write until one leads
  [1] -> #2 stop:postgres-3, outage, hazard outage, nobody may write until one leads
  [2] -> #3 stop:postgres-1, outage, hazard outage, nobody may write until one leads
  [3] -> #4 set-aside:postgres-2, it may have rows that postgres-1 lacks
  [4] -> #5 recover:postgres-1, it goes on with its own data, whatever others wrote since
  [5] -> #6 forget-leaders, postgres-1 becomes the leader
  [6] -> #7 start:postgres-1, the cluster goes on with its data
  [7] -> #8 check:postgres-1, the others follow it only if it has what it was chosen by
  [8] -> #9 start:postgres-2, it follows postgres-1
  [8] -> #10 start:postgres-3, it follows postgres-1
  [9,10] -> #11 backup, older backups may be of data that was not kept
  alarm: more than one member says that it leads: postgres-1, postgres-2; each may have rows that the other lacks
