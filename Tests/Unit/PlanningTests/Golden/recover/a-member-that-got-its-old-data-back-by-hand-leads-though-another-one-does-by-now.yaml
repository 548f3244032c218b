# docs/operate/backups.md says so where a restore in place cannot be undone from the store.
seen: { postgres-2: exited }
command: recover --keep postgres-2 postgres-1 postgres-3
plan: |
  [] -> #1 stop:postgres-1, outage, hazard outage, writes must stop until there is a single leader
  [1] -> #2 stop:postgres-3, outage, hazard outage, writes must stop until there is a single leader
  [2] -> #3 set-aside:postgres-1, it may have rows that postgres-2 lacks
  [2] -> #4 set-aside:postgres-3, it may have rows that postgres-2 lacks
  [3,4] -> #5 recover:postgres-2, it continues from its own data, ignoring what other members have written since
  [5] -> #6 forget-leaders, postgres-2 becomes the leader
  [6] -> #7 start:postgres-2, the cluster continues with this member's data
  [7] -> #8 check:postgres-2, the other members follow this member only if it still has the data that you chose to keep
  [8] -> #9 start:postgres-1, it follows postgres-2
  [8] -> #10 start:postgres-3, it follows postgres-2
