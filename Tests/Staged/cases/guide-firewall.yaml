# docs/operate/network.md: the block `firewall` is added to a running cluster.
right: The plan loads the rules on every server, and recreates nothing.
before.yaml: {}
cluster.yaml: { firewall: { clients: [198.51.100.0/24], monitoring: [10.0.9.5] } }
world: { applied: before.yaml, completed: true }
run: matriarch plan cluster.yaml
has: "firewall +on b, c, a +load the rules"
lacks: "on . +recreate"
exit: 0
