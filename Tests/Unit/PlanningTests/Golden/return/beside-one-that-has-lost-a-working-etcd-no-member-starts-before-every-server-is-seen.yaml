from: bases/members-have-lost-etcd
seen: { postgres-1: exited, node-3: no route to host }
command: start
plan: |
  blocked: [server-unreachable] crm: node-3 could not be checked; expected every server to be reachable before anything is started. To do: Make the server reachable, then try again. If it is permanently lost, make sure that it stays powered off, and remove it from the manifest.
  alarm: postgres-1 is not running: its container has exited
  alarm: node-3 could not be checked: no route to host
---
# What starts may be the vote that etcd lacks.
seen: { etcd-1 etcd-2: { isHealthy: false, leaderID: null }, data@postgres-1 data@postgres-2: 100 }
plan: |
  [] -> #1 start:postgres-1@node-1, dataLoss, hazard data-loss, its container is stopped; it starts first, because it has the newest known data; a member with older data may become the leader, and these members may have newer commits: postgres-3 (node-3 could not be checked)
  impact: data lost: data is deleted or replaced
  alarm: etcd-1 is not healthy
  alarm: etcd-2 is not healthy
  alarm: node-3 could not be checked: no route to host
