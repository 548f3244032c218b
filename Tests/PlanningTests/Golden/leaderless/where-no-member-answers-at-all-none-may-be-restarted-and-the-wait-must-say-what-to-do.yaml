# The way from here to Patroni's ports may be the matter, and one of them leads.
seen: { postgres-1 postgres-2 postgres-3: timed out }
plan: |
  [] -> #1 restart:postgres-1, replicaRestart, Patroni does not answer: timed out
  [] -> #2 restart:postgres-2, replicaRestart, Patroni does not answer: timed out
  [] -> #3 restart:postgres-3, replicaRestart, Patroni does not answer: timed out
details: |
  restart:postgres-1
    does container restart node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if still_broken member=postgres-1: mustLast("postgres-1 may recover by itself", after: 15.0 seconds)
    if can_be_spared member=postgres-1: wait("no member answers, so postgres-1 may be the leader. Check the network to Patroni\'s ports, and restart members that hang (docker compose restart)")
    if nothing_under_way node=node-1 service=postgres-1
    until member_healthy member=postgres-1
  restart:postgres-2
    does container restart node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if still_broken member=postgres-2: mustLast("postgres-2 may recover by itself", after: 15.0 seconds)
    if can_be_spared member=postgres-2: wait("no member answers, so postgres-2 may be the leader. Check the network to Patroni\'s ports, and restart members that hang (docker compose restart)")
    if nothing_under_way node=node-2 service=postgres-2
    until member_healthy member=postgres-2
  restart:postgres-3
    does container restart node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if still_broken member=postgres-3: mustLast("postgres-3 may recover by itself", after: 15.0 seconds)
    if can_be_spared member=postgres-3: wait("no member answers, so postgres-3 may be the leader. Check the network to Patroni\'s ports, and restart members that hang (docker compose restart)")
    if nothing_under_way node=node-3 service=postgres-3
    until member_healthy member=postgres-3
