# Somebody works on a server, after `matriarch maintain`.
right: The pipeline of a colleague starts nothing there, says so in one line, and is content.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers: { c: { rests: 600, containers: { etcd-3: &off { state: exited, exit: 0 }, postgres-3: *off } } }
run: matriarch plan cluster.yaml --detailed-exitcode
has: ["c has been in maintenance since .*, so plans skip it. Next: when the maintenance is finished, run: matriarch maintain cluster.yaml c --done"]
lacks: [start, could not be checked]
exit: 0
---
right: status says so too, and wakes nobody.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers: { c: { rests: 600, containers: { etcd-3: &off { state: exited, exit: 0 }, postgres-3: *off } } }
run: matriarch status cluster.yaml
has: "needs attention: c has been in maintenance since"
exit: 0
---
right: The end of the maintenance starts it all again.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers: { c: { rests: 600, containers: { etcd-3: &off { state: exited, exit: 0 }, postgres-3: *off } } }
run: matriarch maintain cluster.yaml c --done --dry-run
has: [etcd-3.*start, postgres-3.*start, state/maintenance.json.*remove]
exit: 0
