# apply waited a minute, and status advised waiting, although Patroni could promote nobody.
from: bases/one-synchronous-standby
seen:
  postgres-1 postgres-2: exited
  postgres-3: { replicationState: null }
only: [cluster, start]
transition: nothing
concerns: |
  exit 1
  critical cluster crm: writes are failing because no member reports being the leader. Patroni cannot elect one, because no running replica is a synchronous standby. To do: bring back postgres-1 on node-1 or postgres-2 on node-2: matriarch start. If that is impossible, see what a promotion would lose: matriarch recover --dry-run
---
# The lock has expired.
seen: { postgres-3: { isClusterUnlocked: true, view: { members: { postgres-1: null, postgres-2: null } } } }
only: [cluster, start]
transition: nothing
concerns: |
  exit 1
  critical cluster crm: writes are failing because no member reports being the leader. Patroni cannot elect one, because no running replica is a synchronous standby. To do: bring back postgres-1 on node-1 or postgres-2 on node-2: matriarch start. If that is impossible, see what a promotion would lose: matriarch recover --dry-run
plan: |
  [] -> #1 start:postgres-1, dataLoss, hazard data-loss, its container has exited; a member with older data may become the leader, and these members may have newer commits: postgres-1 (not read), postgres-2 (not read)
  [] -> #2 start:postgres-2, dataLoss, hazard data-loss, its container has exited; a member with older data may become the leader, and these members may have newer commits: postgres-1 (not read), postgres-2 (not read)
---
# A member that has just started may be the former leader, which Patroni's API does not show.
seen: { postgres-3: { container: { startedAt: 9990 } } }
transition: |
  no member reports being the leader, for up to 35s
---
# The synchronous standby is promoted when the lock expires.
from: bases/one-synchronous-standby
seen:
  postgres-1 postgres-3: exited
  postgres-2: { replicationState: null }
transition: |
  no member reports being the leader, for up to 35s
---
# The leader's server was lost before Patroni had chosen a standby.
from: bases/one-synchronous-standby
seen:
  node-1: no route to host
  postgres-2 postgres-3:
    { replicationState: null, isSyncStandby: false, isClusterUnlocked: true, view: { members: { postgres-1: null, postgres-2: { role: replica } } } }
only: [cluster]
concerns: |
  exit 1
  critical cluster crm: writes are failing because node-1 could not be checked, and no other member is the leader. Patroni cannot elect one, because no running replica is a synchronous standby. To do: bring back postgres-1 on node-1. If that is impossible, see what a promotion would lose: matriarch recover --dry-run
