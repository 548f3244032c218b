seen: { postgres-3: { state: start failed, replicationState: null, container: { startedAt: 9000 } } }
later: { postgres-1: { isPaused: true }, postgres-3: { state: stopped } }
details: |
  reinitialize:postgres-3
    does patroni reinitialize member=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if healthy_copy member=postgres-3
    if not_leading member=postgres-3
    if cluster_settled: refused("Patroni is paused (maintenance mode)")
    if still_broken member=postgres-3: mustLast("postgres-3 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-3 service=postgres-3
    if can_copy_leader member=postgres-3: refused("Patroni is paused (maintenance mode)")
    until streaming member=postgres-3: wait("postgres-3 is stopped, and Patroni is paused (maintenance mode), so it does not start members until you run matriarch resume")
    dead end: Patroni is paused, and does not start postgres-3 until you run matriarch resume
