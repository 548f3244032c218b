seen: { postgres-1: { role: replica } }
status: |
  crm is down: writes are failing because no member reports being the leader [no-leader].

  member      node    role     state    lag  image
  postgres-1  node-1  replica  running  ?    spilo-17:4.0-p2  has no leader to stream from
  postgres-2  node-2  replica  running  ?    spilo-17:4.0-p2  has no leader to stream from
  postgres-3  node-3  replica  running  ?    spilo-17:4.0-p2  has no leader to stream from

  etcd        3 of 3 members healthy
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/operate/backups.md
  next        wait 30 seconds for Patroni to elect a leader. If there is still no leader, run: matriarch recover --dry-run

  To look up a code in brackets, run `matriarch explain CODE`.
