from: bases/members-have-lost-etcd
plan: |
  [] -> #1 restart:postgres-2, replicaRestart, there is no leader, and this member has the newest known data
  [1] -> #2 restart:postgres-1, replicaRestart, it follows postgres-2
  [1] -> #3 restart:postgres-3, replicaRestart, it follows postgres-2
  note: [plan-again] run matriarch plan again once there is a leader, to see any remaining changes
  alarm: writes are failing because no member reports being the leader
---
# Nobody leads whom it could find within a minute.
only: ["restart:postgres-2"]
details: |
  restart:postgres-2
    does container restart node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if out_of_touch member=postgres-2: mustLast("postgres-2 may reconnect to etcd by itself", after: 20.0 seconds)
    if broken_or_others_streaming member=postgres-2: mustLast("postgres-2 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2
    until leads_first member=postgres-2
---
# An etcd that came back as it was: Patroni finds it.
later: { postgres-2: { dcsLastSeen: 9995 } }
only: ["restart:postgres-2"]
details: |
  restart:postgres-2
    does container restart node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if out_of_touch member=postgres-2: wait("there is no leader, but postgres-2 can reach etcd and may become the leader")
    if broken_or_others_streaming member=postgres-2: mustLast("postgres-2 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2
    until leads_first member=postgres-2: wait("postgres-2 has not become the leader yet", detail: Optional("read the log of postgres-2 on node-2: cd /opt/crm && docker compose logs postgres-2"))
---
# Without etcd the others do not learn who leads.
later: { postgres-2: { role: leader } }
details: |
  restart:postgres-2
    does container restart node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if out_of_touch member=postgres-2: unneeded("postgres-2 has reconnected to etcd", patience: 0.0 seconds)
    if broken_or_others_streaming member=postgres-2: wait("postgres-1 is running but not streaming; postgres-3 is running but not streaming")
    if nothing_under_way node=node-2 service=postgres-2
    until leads_first member=postgres-2: wait("postgres-2\'s view of the cluster was not read")
  restart:postgres-1
    does container restart node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if out_of_touch member=postgres-1: mustLast("postgres-1 may reconnect to etcd by itself", after: 20.0 seconds)
    if broken_or_others_streaming member=postgres-1: mustLast("postgres-1 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-1 service=postgres-1
    if keeps_newest_data member=postgres-1
    until member_healthy member=postgres-1: wait("postgres-1 is running but not streaming")
  restart:postgres-3
    does container restart node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if out_of_touch member=postgres-3: mustLast("postgres-3 may reconnect to etcd by itself", after: 20.0 seconds)
    if broken_or_others_streaming member=postgres-3: mustLast("postgres-3 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-3 service=postgres-3
    if keeps_newest_data member=postgres-3
    until member_healthy member=postgres-3: wait("postgres-3 is running but not streaming")
---
seen: { postgres-2: { dcsLastSeen: 9995, role: leader } }
plan: |
  [] -> #1 restart:postgres-1, replicaRestart, it is running but not streaming
  [1] -> #2 restart:postgres-3, replicaRestart, it is running but not streaming
  alarm: Patroni's configuration could not be checked: 503
