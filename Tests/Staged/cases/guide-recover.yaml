# The sample of docs/repair/recover.md: the leader is lost with its data, and both replicas lack 784 MiB of its WAL.
right: A dry run compares the members' data, and says how much would be lost.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { containers: { postgres-1: { state: lost } } }
    b: { containers: { postgres-2: &replica { data: { timeline: 1, end: 0/5036D40 } } } }
    c: { containers: { postgres-3: *replica } }
  patroni:
    leader: nobody
    pause: true  # so that recover does not first wait for an election
    members: { postgres-2: { listed: { lag: 822083584 } }, postgres-3: { listed: { lag: 822083584 } } }
run: matriarch recover cluster.yaml --dry-run
has: [timeline, "postgres-2.*784 MiB"]
