# apply started all members together, so an older one could lead, and it called that "no disruption".
seen:
  postgres-1 postgres-2 postgres-3: exited
  data@postgres-1 data@postgres-3: 100
  data@postgres-2: 900
only: ["postgres-1", "postgres-2", "postgres-3"]
plan: |
  [] -> #1 start:postgres-2, its container has exited; it starts first, because it has the newest known data
  [1] -> #2 start:postgres-1, its container has exited
  [1] -> #3 start:postgres-3, its container has exited
---
# The newest member may be one whose container is gone.
seen: { postgres-2: removed }
only: ["start:", "create:"]
plan: |
  [] -> #1 create:postgres-2, its container is gone, but its data still exists; it starts first, because it has the newest known data
  [1] -> #2 start:postgres-1, its container has exited
  [1] -> #3 start:postgres-3, its container has exited
---
# Data that cannot be read may be the newest.
seen: { data@postgres-3: permission denied }
only: ["create:"]
plan: |
  [] -> #1 create:postgres-2, dataLoss, hazard data-loss, its container is gone, but its data still exists; it starts first, because it has the newest known data; a member with older data may become the leader, and these members may have newer commits: postgres-3 (permission denied)
---
applied: {}
seen:
  postgres-1 postgres-2 postgres-3: exited
  data@postgres-1 data@postgres-3: 100
---
seen: { node-2: timed out }
only: ["start:"]
plan: |
  [] -> #1 start:postgres-1, dataLoss, hazard data-loss, its container has exited; it starts first, because it has the newest known data; a member with older data may become the leader, and these members may have newer commits: postgres-2 (node-2 could not be checked)
  [1] -> #2 start:postgres-3, its container has exited
---
# In synchronous mode, Patroni may refuse to promote the first member, so the others wait only until it runs.
applied: { postgres: { configuration: { synchronous_mode: true } } }
seen:
  postgres-1 postgres-2 postgres-3: exited
  data@postgres-1 data@postgres-2 data@postgres-3: 100
only: ["start:postgres-1"]
details: |
  start:postgres-1
    does container start node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if keeps_newest_data member=postgres-1
    until member_serves member=postgres-1
