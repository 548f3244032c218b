from: bases/members-have-lost-etcd
seen: { postgres-3: refused, haproxy: { postgres-1: DOWN, postgres-2: DOWN, postgres-3: DOWN } }
plan: |
  [] -> #1 restart:postgres-2, dataLoss, hazard data-loss, nobody leads, and its data is the newest that is known; postgres-3 may have rows that it lacks
  [1] -> #2 restart:postgres-1, replicaRestart, it follows postgres-2
  [1] -> #3 restart:postgres-3, replicaRestart, it follows postgres-2
  note: matriarch recover --dry-run shows what postgres-3 may have that postgres-2 lacks
  note: run plan again once a member leads: it then shows what else differs
  alarm: nobody can write, as no member says that it leads
