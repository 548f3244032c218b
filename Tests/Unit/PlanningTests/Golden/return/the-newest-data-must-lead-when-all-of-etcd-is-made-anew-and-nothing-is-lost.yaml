from: bases/members-without-etcd
plan: |
  [] -> #1 stop:postgres-1, replicaRestart, etcd is being recreated, and postgres-2 has to start first
  [] -> #2 stop:postgres-3, replicaRestart, etcd is being recreated, and postgres-2 has to start first
  [1,2] -> #3 create:etcd-1@node-1, etcd does not exist yet
  [1,2] -> #4 create:etcd-2@node-2, etcd does not exist yet
  [1,2] -> #5 create:etcd-3@node-3, etcd does not exist yet
  [3,4,5] -> #6 restart:postgres-2, replicaRestart, there is no leader, and this member has the newest known data
  [6] -> #7 start:postgres-1, it follows postgres-2
  [6] -> #8 start:postgres-3, it follows postgres-2
  note: [plan-again] run matriarch plan again once there is a leader, to see any remaining changes
  alarm: writes are failing because no member reports being the leader
---
only: ["restart:postgres-2"]
details: |
  restart:postgres-2
    does container restart node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if out_of_touch member=postgres-2: mustLast("postgres-2 may reconnect to etcd by itself", after: 20.0 seconds)
    if broken_or_others_streaming member=postgres-2: mustLast("postgres-2 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2
    until leads_first member=postgres-2
