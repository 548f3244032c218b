command: maintain node-1
plan: |
  [] -> #1 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [1] -> #2 switchover:postgres-2, writePause, node-1 is being stopped for maintenance
  [2] -> #3 keep-log:node-1, without this WAL, all data would have to be cloned again after the maintenance
  [3] -> #4 stop:haproxy@node-1, node-1 is being stopped for maintenance
  [4] -> #5 stop:postgres-1@node-1, replicaRestart, node-1 is being stopped for maintenance
  [5] -> #6 stop:etcd-1@node-1, node-1 is being stopped for maintenance
  [6] -> #7 mark:node-1, apply skips node-1 until its maintenance ends
  impact: service interruption: haproxy on node-1 is unavailable until it has started again
# HAProxy there would stay away while the member waits for another one.
details: |
  checkpoint:postgres-1
    does database checkpoint member=postgres-1
    until command_succeeded
  switchover:postgres-2
    does patroni switchover from=postgres-1 to=postgres-2
    if switchover_possible from=postgres-1 to=postgres-2
    if others_streaming member=postgres-1
    if nothing_under_way node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until leads member=postgres-2
  keep-log:node-1 (retain WAL for postgres-1)
    does patroni configure configuration={"slots":{"postgres_1":{"for":"maintenance","type":"physical"}}}
    if cluster_settled
    until configuration_holds configuration={"slots":{"postgres_1":{"for":"maintenance","type":"physical"}}}
  stop:haproxy@node-1
    does container stop node=node-1 role=component service=haproxy
    if container_is container_id=id-haproxy node=node-1 service=haproxy
    if cluster_settled
    if others_elsewhere_streaming node=node-1
    until container_stopped node=node-1 service=haproxy
  stop:postgres-1@node-1
    does container stop node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if cluster_settled
    if not_leading member=postgres-1: refused("postgres-1 is the leader")
    if others_elsewhere_streaming node=node-1
    if nothing_under_way node=node-1 service=postgres-1
    until container_stopped node=node-1 service=postgres-1
  stop:etcd-1@node-1
    does container stop node=node-1 role=etcd service=etcd-1
    if container_is container_id=id-etcd-1 node=node-1 service=etcd-1
    if etcd_healthy besides=["etcd-1"]
    until container_stopped node=node-1 service=etcd-1
  mark:node-1
    does maintenance begin node=node-1
    until command_succeeded
---
leader: postgres-2
seen: { node-1: stopped }
command: maintain node-1
plan: |
  [] -> #1 mark:node-1, apply skips node-1 until its maintenance ends
  alarm: postgres-1 is not running: its container has exited
  alarm: etcd-1 is not running: its container has exited
  alarm: haproxy on node-1 has exited
---
seen: { node-1: { restsSince: 9000 } }
plan: |
  alarm: postgres-1 is not running: its container has exited
  alarm: etcd-1 is not running: its container has exited
  alarm: haproxy on node-1 has exited
---
command: maintain node-1 --done
plan: |
  [] -> #1 start:etcd-1@node-1, its container is stopped
  [1] -> #2 start:postgres-1@node-1, its container is stopped
  [1] -> #3 start:haproxy@node-1, its container is stopped
  [] -> #4 unmark:node-1, maintenance on node-1 is finished
