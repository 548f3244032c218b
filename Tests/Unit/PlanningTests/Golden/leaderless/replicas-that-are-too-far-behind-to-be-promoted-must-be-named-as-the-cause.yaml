# status advised waiting for an election that could not succeed.
seen:
  node-1: no route to host
  postgres-2 postgres-3:
    replicationState: null
    view: { members: { postgres-1: null, postgres-2: { lag: 784MiB }, postgres-3: { lag: 2GiB } } }
only: [cluster]
concerns: |
  exit 1
  critical cluster crm: writes are failing because there is no leader, and the replicas are too far behind to be promoted (postgres-2 by 784 MiB, postgres-3 by 2.0 GiB; maximum_lag_on_failover is 1.0 MiB). To do: bring the old leader back if its data still exists. Otherwise, check how much data a promotion would lose: matriarch recover --dry-run
---
# One that is near enough can win the election.
seen: { postgres-3: { view: { members: { postgres-3: { lag: 1MiB } } } } }
only: [too far]
concerns: |
  exit 1
