command: recover
plan: nothing
---
seen: { etcd-1 etcd-3: { isHealthy: false, leaderID: null }, etcd-2: lost }
plan: |
  blocked: [etcd-recovery-not-needed] etcd: etcd-1, etcd-3 still have their data and are enough for a quorum, but have not formed one; expected a majority of the members to have lost their data; matriarch recover repairs etcd only in that case. To do: Check that these members are running and can reach each other. Run matriarch start, then matriarch apply.
  alarm: etcd-1 is not healthy
  alarm: etcd-2 has no container
  alarm: etcd-3 is not healthy
---
seen: { etcd-3: lost }
plan: |
  [] -> #1 found-etcd:etcd-1, only 1 of 3 members have their data; matriarch apply adds the other members back afterward
  alarm: etcd-2 has no container
  alarm: etcd-3 has no container
details: |
  found-etcd:etcd-1
    does etcd found etcd_member=etcd-1
    if container_is container_id=id-etcd-1 node=node-1 service=etcd-1
    if etcd_loses_nothing etcd_member=etcd-1: mustLast("etcd has no leader; waiting for an election", after: 20.0 seconds)
    until etcd_member_healthy etcd_member=etcd-1 is_learner=false
---
# One that could not be seen may have clients.
seen: { node-3: no route to host }
plan: |
  blocked: [server-unreachable] crm: node-3 could not be checked; expected every server to be reachable before etcd is restarted with a single member, because a member that is still running would form a second etcd cluster. To do: Make the server reachable, then try again. If it is permanently lost, make sure that it stays powered off, and remove it from the manifest.
  alarm: etcd-1 is not healthy
  alarm: etcd-2 has no container
  alarm: node-3 could not be checked: no route to host
---
# One that is stopped is not lost by that.
applied: {}
seen: { node-1 node-2 node-3: stopped }
command: recover
plan: |
  alarm: writes are failing because etcd is stopped, and Patroni cannot elect a leader without it
  alarm: postgres-1 is not running: its container has exited
  alarm: postgres-2 is not running: its container has exited
  alarm: postgres-3 is not running: its container has exited
  alarm: haproxy on node-1 has exited
  alarm: haproxy on node-2 has exited
  alarm: haproxy on node-3 has exited
