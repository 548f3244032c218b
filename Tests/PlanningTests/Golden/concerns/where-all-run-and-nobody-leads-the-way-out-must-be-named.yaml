seen: { postgres-1: { role: replica } }
status: |
  crm is down: nobody can write, as no member says that it leads.

  member      node    role     state    lag  image
  postgres-1  node-1  replica  running  ?    spilo-17:4.0-p2  has no leader to stream from
  postgres-2  node-2  replica  running  ?    spilo-17:4.0-p2  has no leader to stream from
  postgres-3  node-3  replica  running  ?    spilo-17:4.0-p2  has no leader to stream from

  etcd        3 of 3 votes
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/backups.md
  next        wait half a minute, as Patroni elects a leader by itself. If nobody leads then: matriarch recover --dry-run
