# A new leader of etcd can cost Postgres' leader the lead: all steps after it look again.
command: maintain node-3
only: [etcd]
details: |
  move-etcd-lead:etcd-3
    does etcd move_lead etcd_member=etcd-3
    if etcd_healthy besides=["etcd-3"]
    until command_succeeded
  stop:etcd-3@node-3
    does container stop node=node-3 role=etcd service=etcd-3
    if container_is container_id=id-etcd-3 node=node-3 service=etcd-3
    if etcd_healthy besides=["etcd-3"]
    until container_stopped node=node-3 service=etcd-3
---
# Another one leads etcd.
command: maintain node-2
only: [etcd]
plan: |
  [] -> #1 stop:etcd-2@node-2, node-2 is being stopped for maintenance
