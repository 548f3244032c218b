# Started again and again, it could only end again.
seen: { etcd-2: exited, etcd-1 etcd-3: { members: { etcd-2: null } } }
details: |
  discard-etcd-data:etcd-2 (discard its old data)
    does container remove container_id=id-etcd-2 deletes_volume=etcd-2 node=node-2 role=etcd service=etcd-2
    if etcd_forgot etcd_member=etcd-2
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
seen: { etcd-2: restarting }
plan: |
  [] -> #1 discard-etcd-data:etcd-2, it was removed from etcd earlier, so its old data cannot be reused
  [1] -> #2 add-etcd:etcd-2, etcd member etcd-2
  [2] -> #3 promote-etcd:etcd-2, a learner becomes a voting member once it has caught up
