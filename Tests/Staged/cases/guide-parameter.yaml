# The sample of docs/change/parameters.md: a running cluster gets another work_mem.
right: The plan patches Patroni's dynamic configuration, and restarts nothing.
before.yaml: {}
cluster.yaml: { postgres: { configuration: { postgresql: { parameters: { work_mem: 16MB } } } } }
world: { applied: before.yaml }
run: matriarch plan cluster.yaml
has: [work_mem, "configuration: patch", no disruption]
exit: 0
