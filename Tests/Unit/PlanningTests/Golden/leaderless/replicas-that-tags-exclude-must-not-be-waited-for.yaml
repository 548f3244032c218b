seen:
  postgres-1: exited
  postgres-2 postgres-3: { replicationState: null, tags: { nofailover: true } }
only: [cluster]
transition: nothing
concerns: |
  exit 1
  critical cluster crm: writes are failing because no member reports being the leader. Patroni cannot elect one, because tags or a missing watchdog exclude every running replica from promotion. To do: bring back postgres-1 on node-1: matriarch start. If that is impossible, see what a promotion would lose: matriarch recover --dry-run
