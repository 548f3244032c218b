seen:
  postgres-1: { postgres: { reign: 250 } }
  haproxy:
    pg_write postgres-2: DOWN
    pg_write postgres-3: DOWN
    pg_read postgres-1: DOWN
    pg_read postgres-2: DOWN
status: |
  crm is healthy. postgres-1 is the leader (for 4 minutes).

  member      node    role     state      lag  image
  postgres-1  node-1  leader   running    –    spilo-17:4.0-p2
  postgres-2  node-2  replica  streaming  0 B  spilo-17:4.0-p2
  postgres-3  node-3  replica  streaming  0 B  spilo-17:4.0-p2

  etcd        3 of 3 members healthy
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-3
  backups     none in the manifest; see docs/operate/backups.md
concerns: |
  exit 0
