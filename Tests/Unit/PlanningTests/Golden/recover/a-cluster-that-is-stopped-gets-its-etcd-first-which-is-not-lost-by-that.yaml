seen: { node-1 node-2 node-3: stopped }
command: recover --keep postgres-2 postgres-1
plan: |
  [] -> #1 start:etcd-1@node-1, its container is stopped
  [] -> #2 start:etcd-2@node-2, its container is stopped
  [] -> #3 start:etcd-3@node-3, its container is stopped
  [1,2,3] -> #4 set-aside:postgres-1, it may have rows that postgres-2 lacks
  [4] -> #5 recover:postgres-2, it continues from its own data, ignoring what other members have written since
  [5] -> #6 forget-leaders, postgres-2 becomes the leader
  [6] -> #7 start:postgres-2, the cluster continues with this member's data
  [7] -> #8 check:postgres-2, the other members follow this member only if it still has the data that you chose to keep
  [8] -> #9 start:postgres-1, it follows postgres-2
  [8] -> #10 start:postgres-3, it follows postgres-2
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it
  alarm: haproxy on node-1 has exited
  alarm: haproxy on node-2 has exited
  alarm: haproxy on node-3 has exited
