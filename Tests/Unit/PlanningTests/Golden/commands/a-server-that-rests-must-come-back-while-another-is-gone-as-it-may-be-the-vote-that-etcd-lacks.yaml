seen: { node-2: stopped, node-3: no route to host, postgres-1: { role: replica }, data@postgres-1 data@postgres-2: 100 }
command: start
plan: |
  [] -> #1 start:etcd-2@node-2, its container is stopped
  [1] -> #2 start:postgres-2@node-2, dataLoss, hazard data-loss, its container is stopped; a member with older data may become the leader, and these members may have newer commits: postgres-3 (node-3 could not be checked)
  [1] -> #3 start:haproxy@node-2, its container is stopped
  impact: data lost: data is deleted or replaced
  alarm: node-3 could not be checked: no route to host
---
# A container that runs is no copy: the one that nobody sees may have the newest rows.
seen: { postgres-1: { state: starting } }
plan: |
  blocked: [server-unreachable] crm: node-3 could not be checked; expected every server to be reachable before anything is started. To do: Make the server reachable, then try again. If it is permanently lost, make sure that it stays powered off, and remove it from the manifest.
  alarm: writes are failing because postgres-1 is the leader, but PostgreSQL is starting
  alarm: postgres-2 is not running: its container has exited
  alarm: etcd-2 is not running: its container has exited
  alarm: haproxy on node-2 has exited
  alarm: node-3 could not be checked: no route to host
