command: recover
plan: nothing
---
seen: { etcd-1 etcd-3: { isHealthy: false, leaderID: null }, etcd-2: lost }
plan: |
  blocked: etcd: etcd-1, etcd-3 have their data, but no quorum; expected that most members lost their data; these members are enough for a quorum. To do: Check that they run and reach each other. Run matriarch start, then matriarch apply.
  alarm: etcd-1 is not healthy
  alarm: etcd-2 has no container
  alarm: etcd-3 is not healthy
---
seen: { etcd-3: lost }
plan: |
  [] -> #1 found-etcd:etcd-1, only 1 of 3 members have their data; matriarch apply adds the others again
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
  blocked: crm: node-3 could not be checked; expected every server reachable before etcd starts again with one member: another member that still runs would be a second etcd. To do: Make it reachable, then try again. If the server is gone for good, make sure that it stays off, and remove it from the manifest.
  alarm: etcd-1 is not healthy
  alarm: etcd-2 has no container
  alarm: node-3 could not be checked: no route to host
---
# One that is stopped is not lost by that.
applied: {}
seen: { node-1 node-2 node-3: stopped }
command: recover
plan: |
  alarm: nobody can write, as etcd is stopped, and nobody can lead without it
  alarm: postgres-1 does not run: its container is exited
  alarm: postgres-2 does not run: its container is exited
  alarm: postgres-3 does not run: its container is exited
  alarm: haproxy on node-1 is exited
  alarm: haproxy on node-2 is exited
  alarm: haproxy on node-3 is exited
