# Either replica may be the only one with the last confirmed commit.
from: bases/quorum-commit-in-strict-mode
seen:
  postgres-1: exited
  postgres-2 postgres-3: { replicationState: null }
transition: |
  no member reports being the leader, for up to 35s
---
seen: { postgres-2: exited }
only: [cluster]
transition: nothing
concerns: |
  exit 1
  critical cluster crm: writes are failing because no member reports being the leader. Patroni cannot elect one, because quorum commit needs 2 synchronous standbys to tell which one has every commit, but only 1 is running. To do: bring back postgres-1 on node-1 or postgres-2 on node-2: matriarch start. If that is impossible, see what a promotion would lose: matriarch recover --dry-run
---
seen: { postgres-3: { isClusterUnlocked: true, view: { members: { postgres-1: null, postgres-2: null } } } }
only: [cluster]
transition: nothing
concerns: |
  exit 1
  critical cluster crm: writes are failing because no member reports being the leader. Patroni cannot elect one, because quorum commit needs 2 synchronous standbys to tell which one has every commit, but only 1 is running. To do: bring back postgres-1 on node-1 or postgres-2 on node-2: matriarch start. If that is impossible, see what a promotion would lose: matriarch recover --dry-run
---
# Every commit is on both replicas, so one of them is enough.
seen: { configuration: { synchronous_node_count: 2 } }
transition: |
  no member reports being the leader, for up to 35s
---
# The other replica had left the quorum before the leader failed.
from: bases/quorum-commit-in-strict-mode
seen:
  postgres-1 postgres-2: exited
  postgres-3: { replicationState: null, view: { members: { postgres-2: null } } }
transition: |
  no member reports being the leader, for up to 35s
