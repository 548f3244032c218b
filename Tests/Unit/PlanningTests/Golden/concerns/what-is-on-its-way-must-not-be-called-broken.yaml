# Yellow: nobody is woken by it.
seen: { postgres-3: { state: creating replica, replicationState: null } }
status: |
  crm is up, but not fully ready: postgres-3 is being cloned [member-starting]. postgres-1 is the leader (since the cluster was created).

  member      node    role     state             lag  image
  postgres-1  node-1  leader   running           –    spilo-17:4.0-p2
  postgres-2  node-2  replica  streaming         0 B  spilo-17:4.0-p2
  postgres-3  node-3  replica  creating replica  ?    spilo-17:4.0-p2  is being cloned

  etcd        3 of 3 members healthy
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/operate/backups.md

  To look up a code in brackets, run `matriarch explain CODE`.
