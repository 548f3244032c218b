# A firewall closed the leader's port. Whoever rebuilds a replica now would lose its data for nothing.
right: The replica keeps its data, as it cannot copy the leader's.
cluster.yaml: {}
world:
  applied: cluster.yaml
  docker:
    copies: "refused psql: error: connection to server at 10.0.0.1, port 5432 failed: Connection refused"
run: matriarch rebuild cluster.yaml postgres-2 --dry-run
has: ["postgres-2 cannot clone postgres-1: Connection refused"]
lacks: reinitialize
exit: 3
---
right: Where the way is open, the data is replaced.
cluster.yaml: {}
world: { applied: cluster.yaml }
run: matriarch rebuild cluster.yaml postgres-2 --dry-run
has: reinitialize
exit: 0
