manifest: { etcd: { members: { etcd-2: null, etcd-3: null } } }
only: [etcd]
plan: |
  [] -> #1 remove-etcd:etcd-2, no longer in the manifest
  [1] -> #2 remove-etcd:etcd-3, no longer in the manifest
  [] -> #3 remove:etcd-2@node-2, no longer in the manifest
  [] -> #4 remove:etcd-3@node-3, no longer in the manifest
  impact: reduced protection: etcd tolerates the loss of 0 servers instead of 1
# A container goes only once etcd has forgotten it.
details: |
  remove-etcd:etcd-2
    does etcd remove etcd_member=etcd-2
    if etcd_healthy besides=["etcd-2"]
    until etcd_member_absent etcd_member=etcd-2
  remove-etcd:etcd-3
    does etcd remove etcd_member=etcd-3
    if etcd_healthy besides=["etcd-3"]
    until etcd_member_absent etcd_member=etcd-3
  remove:etcd-2@node-2
    does container remove container_id=id-etcd-2 node=node-2 role=etcd service=etcd-2
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    if etcd_forgot etcd_member=etcd-2: wait("etcd still lists etcd-2")
    until container_absent container_id=id-etcd-2 node=node-2 service=etcd-2
  remove:etcd-3@node-3
    does container remove container_id=id-etcd-3 node=node-3 role=etcd service=etcd-3
    if container_is container_id=id-etcd-3 node=node-3 service=etcd-3
    if etcd_forgot etcd_member=etcd-3: wait("etcd still lists etcd-3")
    until container_absent container_id=id-etcd-3 node=node-3 service=etcd-3
---
later: { etcd-1 etcd-2 etcd-3: { members: { etcd-2: null } }, etcd-2: removed from the list }
only: [etcd]
details: |
  remove-etcd:etcd-2
    does etcd remove etcd_member=etcd-2
    if etcd_healthy besides=["etcd-2"]
    until etcd_member_absent etcd_member=etcd-2: holds
  remove-etcd:etcd-3
    does etcd remove etcd_member=etcd-3
    if etcd_healthy besides=["etcd-3"]
    until etcd_member_absent etcd_member=etcd-3: wait("etcd still lists etcd-3")
    dead end: etcd lists etcd-3 again
  remove:etcd-2@node-2
    does container remove container_id=id-etcd-2 node=node-2 role=etcd service=etcd-2
    if container_is container_id=id-etcd-2 node=node-2 service=etcd-2
    if etcd_forgot etcd_member=etcd-2
    until container_absent container_id=id-etcd-2 node=node-2 service=etcd-2: wait("etcd-2 on node-2 still exists")
    dead end: etcd-2 on node-2 is running again
  remove:etcd-3@node-3
    does container remove container_id=id-etcd-3 node=node-3 role=etcd service=etcd-3
    if container_is container_id=id-etcd-3 node=node-3 service=etcd-3
    if etcd_forgot etcd_member=etcd-3: wait("etcd still lists etcd-3")
    until container_absent container_id=id-etcd-3 node=node-3 service=etcd-3: wait("etcd-3 on node-3 still exists")
    dead end: etcd-3 on node-3 is running again
