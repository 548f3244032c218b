# recover reported success, and the first commit then waited for a replica that did not exist.
from: bases/quorum-commit-in-strict-mode
seen: { postgres-1 postgres-2: removed, postgres-3: { view: null } }
command: recover --keep postgres-3
plan: |
  [] -> #1 stop:postgres-3, outage, hazard outage, writes must stop until there is a single leader
  [1] -> #2 recover:postgres-3, it continues from its own data, ignoring what other members have written since
  [2] -> #3 forget-leaders, postgres-3 becomes the leader
  [3] -> #4 start:postgres-3, the cluster continues with this member's data
  [4] -> #5 check:postgres-3, the other members follow this member only if it still has the data that you chose to keep
  note: [synchronous-standby-missing] commits on postgres-3 will wait until it has a replica, so run matriarch apply next
  alarm: writes are failing because no member reports being the leader. Patroni cannot elect one, because quorum commit needs 2 synchronous standbys to tell which one has every commit, but only 1 is running
  alarm: postgres-1 has no container
  alarm: postgres-2 has no container
