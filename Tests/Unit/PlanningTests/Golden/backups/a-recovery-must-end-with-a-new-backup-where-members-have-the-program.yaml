# The newest one was of the member that was not kept, and `status` was green.
from: bases/with-backups
command: recover --keep postgres-1 postgres-2
plan: nothing
---
seen: { postgres-2: { role: leader } }
plan: |
  [] -> #1 stop:postgres-2, outage, hazard outage, writes must stop until there is a single leader
  [1] -> #2 stop:postgres-3, outage, hazard outage, writes must stop until there is a single leader
  [2] -> #3 stop:postgres-1, outage, hazard outage, writes must stop until there is a single leader
  [3] -> #4 set-aside:postgres-2, it may have rows that postgres-1 lacks
  [4] -> #5 recover:postgres-1, it continues from its own data, ignoring what other members have written since
  [5] -> #6 forget-leaders, postgres-1 becomes the leader
  [6] -> #7 start:postgres-1, the cluster continues with this member's data
  [7] -> #8 check:postgres-1, the other members follow this member only if it still has the data that you chose to keep
  [8] -> #9 start:postgres-2, it follows postgres-1
  [8] -> #10 start:postgres-3, it follows postgres-1
  [9,10] -> #11 backup, older backups may contain data that the recovery discarded
  alarm: more than one member reports being the leader: postgres-1, postgres-2; each may have rows that the other lacks
