applied: { haproxy: { nodes: [node-3] } }
command: maintain node-1
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-2, writePause, node-1 is being stopped for maintenance
  [2] -> #3 keep-log:node-1, without this WAL, all data would have to be cloned again after the maintenance
  [3] -> #4 stop:postgres-1@node-1, replicaRestart, node-1 is being stopped for maintenance
  [4] -> #5 stop:etcd-1@node-1, node-1 is being stopped for maintenance
  [5] -> #6 mark:node-1, apply skips node-1 until its maintenance ends
---
command: maintain node-3
plan: |
  [] -> #1 move-etcd-lead:etcd-3, etcd-3 is the etcd leader, and node-3 will be stopped
  [1] -> #2 keep-log:node-3, without this WAL, all data would have to be cloned again after the maintenance
  [2] -> #3 stop:haproxy@node-3, outage, hazard outage, node-3 is being stopped for maintenance; no other server runs haproxy
  [3] -> #4 stop:postgres-3@node-3, replicaRestart, node-3 is being stopped for maintenance
  [4] -> #5 stop:etcd-3@node-3, node-3 is being stopped for maintenance
  [5] -> #6 mark:node-3, apply skips node-3 until its maintenance ends
  impact: service interruption: haproxy on node-3 is unavailable until it has started again
---
applied: { etcd: { members: { etcd-2: null, etcd-3: null } } }
command: maintain node-1
plan: |
  blocked: [maintenance-breaks-quorum] node-1: without this server, etcd would have 0 of 1 members and lose its quorum; expected three etcd members, each on a separate server. To do: Add etcd members to the manifest, or stop the whole cluster: matriarch stop.
---
command: maintain node-2
plan: |
  [] -> #1 keep-log:node-2, without this WAL, all data would have to be cloned again after the maintenance
  [1] -> #2 stop:haproxy@node-2, node-2 is being stopped for maintenance
  [2] -> #3 stop:postgres-2@node-2, replicaRestart, node-2 is being stopped for maintenance
  [3] -> #4 mark:node-2, apply skips node-2 until its maintenance ends
  impact: service interruption: haproxy on node-2 is unavailable until it has started again
---
# No application uses Prometheus, but its stop needed --accept outage.
applied:
  secrets: { monitoring: { env: C } }
  monitoring: { password: { secret: monitoring }, prometheus: { image: "prom/prometheus:v3.5.0", node: node-3 } }
command: maintain node-3
only: [prometheus]
plan: |
  [] -> #1 stop:prometheus@node-3, node-3 is being stopped for maintenance
  impact: service interruption: prometheus on node-3 is unavailable until it has started again
