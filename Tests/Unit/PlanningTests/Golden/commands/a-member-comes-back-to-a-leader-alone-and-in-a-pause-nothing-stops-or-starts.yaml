seen: { node-1 node-2 node-3: stopped }
command: maintain node-2 --done
plan: |
  blocked: [start-needs-leader] crm: there is no leader; expected a leader that these members can follow. To do: Start the whole cluster: matriarch start.
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it
  alarm: postgres-1 is not running: its container has exited
  alarm: postgres-2 is not running: its container has exited
  alarm: postgres-3 is not running: its container has exited
  alarm: haproxy on node-1 has exited
  alarm: haproxy on node-2 has exited
  alarm: haproxy on node-3 has exited
---
seen: { data@postgres-1: 900, data@postgres-2 data@postgres-3: 100 }
command: start
plan: |
  [] -> #1 start:etcd-1@node-1, its container is stopped
  [] -> #2 start:etcd-2@node-2, its container is stopped
  [] -> #3 start:etcd-3@node-3, its container is stopped
  [1,2,3] -> #4 start:postgres-1@node-1, its container is stopped; it starts first, because it has the newest known data
  [4] -> #5 start:postgres-2@node-2, its container is stopped
  [4] -> #6 start:postgres-3@node-3, its container is stopped
  [4] -> #7 start:haproxy@node-1, its container is stopped
  [4] -> #8 start:haproxy@node-2, its container is stopped
  [4] -> #9 start:haproxy@node-3, its container is stopped
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it
---
applied: {}
seen: { postgres-1: { isPaused: true } }
command: stop
plan: |
  blocked: [patroni-paused] crm: Patroni is paused (maintenance mode); expected at most one leader, and Patroni not paused. To do: Resume Patroni first: matriarch resume.
