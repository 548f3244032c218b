applied:
  etcd:
    members:
      etcd-4: { node: node-1, ports: { client: 2479, peer: 2480 } }
      etcd-5: { node: node-2, ports: { client: 2479, peer: 2480 } }
manifest: { etcd: { members: { etcd-4: null, etcd-5: null } } }
later:
  etcd-1 etcd-2 etcd-3 etcd-4 etcd-5: { members: { etcd-4: null } }
only: ["remove-etcd:etcd-5"]
details: |
  remove-etcd:etcd-5
    does etcd remove etcd_member=etcd-5
    if etcd_healthy besides=["etcd-5"]
    until etcd_member_absent etcd_member=etcd-5: wait("etcd still lists etcd-5")
    dead end: etcd lists etcd-5 again
---
later: { etcd-2: refused }
only: ["remove-etcd:etcd-5"]
details: |
  remove-etcd:etcd-5
    does etcd remove etcd_member=etcd-5
    if etcd_healthy besides=["etcd-5"]: wait("etcd member etcd-2 is not healthy: refused")
    until etcd_member_absent etcd_member=etcd-5: wait("etcd still lists etcd-5")
    dead end: etcd lists etcd-5 again
