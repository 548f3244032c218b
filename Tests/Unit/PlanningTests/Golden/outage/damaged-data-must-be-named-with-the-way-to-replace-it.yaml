# Another start changes nothing, and that was the advice.
seen:
  postgres-3:
    state: start failed
    replicationState: null
    postgres:
      damage: 'could not open file "global/pg_control"'
      complaint: could not connect to the primary server
status: |
  crm is degraded: postgres-3 failed to start: could not open file "global/pg_control" [replica-not-streaming]. postgres-1 is the leader (since the cluster was created).

  member      node    role     state         lag  image
  postgres-1  node-1  leader   running       –    spilo-17:4.0-p2
  postgres-2  node-2  replica  streaming     0 B  spilo-17:4.0-p2
  postgres-3  node-3  replica  start failed  ?    spilo-17:4.0-p2  see above

  etcd        3 of 3 members healthy
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/operate/backups.md
  next        rebuild the replica from the leader: matriarch rebuild postgres-3
              to see the pending changes, run: matriarch plan

  To look up a code in brackets, run `matriarch explain CODE`.
plan: |
  [] -> #1 reinitialize:postgres-3, dataLoss, hazard data-loss, it failed to start: could not open file "global/pg_control"; its data is replaced with a fresh copy from the leader
  impact: data lost: data is deleted or replaced
---
# One that is cloned has not all of its files yet.
seen: { postgres-3: { state: creating replica } }
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 is being cloned. To do: check the log: matriarch logs postgres-3 --errors
