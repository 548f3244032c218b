seen: { node-1 node-2: stopped, node-3: no route to host }
command: stop
plan: |
  blocked: [server-unreachable] crm: node-3 could not be checked; expected every server to be reachable before the cluster is stopped, because a member that is still running could become the leader. To do: Make the server reachable, then try again. If it is permanently lost, make sure that it stays powered off, and remove it from the manifest.
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it
  alarm: postgres-1 is not running: its container has exited
  alarm: postgres-2 is not running: its container has exited
  alarm: haproxy on node-1 has exited
  alarm: haproxy on node-2 has exited
  alarm: node-3 could not be checked: no route to host
---
command: start
plan: |
  blocked: [server-unreachable] crm: node-3 could not be checked; expected every server to be reachable before anything is started. To do: Make the server reachable, then try again. If it is permanently lost, make sure that it stays powered off, and remove it from the manifest.
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it
  alarm: postgres-1 is not running: its container has exited
  alarm: postgres-2 is not running: its container has exited
  alarm: haproxy on node-1 has exited
  alarm: haproxy on node-2 has exited
  alarm: node-3 could not be checked: no route to host
---
command: maintain node-1 --done
plan: |
  blocked: [server-unreachable] crm: node-3 could not be checked; expected every server to be reachable before anything is started. To do: Make the server reachable, then try again. If it is permanently lost, make sure that it stays powered off, and remove it from the manifest.
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it
  alarm: postgres-1 is not running: its container has exited
  alarm: postgres-2 is not running: its container has exited
  alarm: haproxy on node-1 has exited
  alarm: haproxy on node-2 has exited
  alarm: node-3 could not be checked: no route to host
