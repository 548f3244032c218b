# The plan was to start it, for ever.
seen: { etcd-2: restarting }
---
seen: { etcd-2: { container: { hasLostData: true } } }
plan: |
  [] -> #1 remove-etcd:etcd-2, etcd lists etcd-2, but its data is gone
  [1] -> #2 discard-etcd-data:etcd-2, it has lost its data and rejoins as a new member
  [2] -> #3 add-etcd:etcd-2, etcd member etcd-2
  [3] -> #4 promote-etcd:etcd-2, a learner becomes a voting member once it has caught up
details: |
  remove-etcd:etcd-2
    does etcd remove etcd_member=etcd-2
    if etcd_healthy besides=["etcd-2"]
    if container_down node=node-2 service=etcd-2
    until etcd_member_absent etcd_member=etcd-2
  discard-etcd-data:etcd-2 (remove its container)
    does container remove container_id=id-etcd-2 deletes_volume=etcd-2 node=node-2 role=etcd service=etcd-2
    if etcd_forgot etcd_member=etcd-2: wait("etcd still lists etcd-2")
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    until command_succeeded
  add-etcd:etcd-2
    does etcd add_learner etcd_member=etcd-2
    if etcd_healthy besides=["etcd-2"]
    until etcd_member_healthy etcd_member=etcd-2 is_learner=true
  promote-etcd:etcd-2
    does etcd promote etcd_member=etcd-2
    until etcd_member_healthy etcd_member=etcd-2 is_learner=false
---
# The others may need its vote.
seen: { etcd-1: { isHealthy: false, leaderID: null }, etcd-3: exited }
only: [remove-etcd]
plan: nothing
---
# In a folder of its own it is a person's business.
applied: {}
seen: { etcd-2: restarting }
---
seen:
  etcd-2:
    container:
      hasLostData: true
      mounts: [{ source: { path: /srv/etcd }, target: /etcd-data, isReadOnly: false }]
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared
  [1] -> #2 remove-etcd:etcd-2, etcd lists etcd-2, but its data is gone
  blocked: [etcd-data-directory-stale] etcd-2: its data in /srv/etcd on node-2 is gone, so its container keeps failing; expected a clean data directory, so that the member can rejoin etcd. To do: Remove its container, give the member a new name in etcd.members, and apply. The new member keeps its data in a volume.
