# Another start changes nothing, and that was the advice.
seen:
  postgres-3:
    state: start failed
    replicationState: null
    postgres:
      damage: 'could not open file "global/pg_control"'
      complaint: could not connect to the primary server
status: |
  crm is degraded: postgres-3 failed to start: could not open file "global/pg_control". postgres-1 leads (since the cluster was made).

  member      node    role     state         lag  image
  postgres-1  node-1  leader   running       –    spilo-17:4.0-p2
  postgres-2  node-2  replica  streaming     0 B  spilo-17:4.0-p2
  postgres-3  node-3  replica  start failed  ?    spilo-17:4.0-p2  failed to start: could not open file "global/pg_control"

  etcd        3 of 3 votes
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/backups.md
  next        copy the leader's data anew: matriarch rebuild postgres-3
              see what would make it match the manifest: matriarch plan
plan: |
  [] -> #1 reinitialize:postgres-3, dataLoss, hazard data-loss, it failed to start: could not open file "global/pg_control"; its data is replaced by a copy of the leader's
---
# One that is cloned has not all of its files yet.
seen: { postgres-3: { state: creating replica } }
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 is creating replica. To do: see why: matriarch logs postgres-3 --errors
