# It said to make room. The cure takes seconds, and was named nowhere.
seen:
  node-1 node-2: { freeSpace: 0, diskSize: 15GiB }
  node-3: { freeSpace: 14GiB, diskSize: 15GiB }
status: |
  crm is down: writes are failing because the disk on node-1 is full [leader-disk-full] (and 2 more). postgres-1 is the leader (since the cluster was created).
    [disk-space-low] node-1 has 0 B of 15 GiB free in Docker's data directory; writes will fail when the disk is full
    [disk-space-low] node-2 has 0 B of 15 GiB free in Docker's data directory; postgres-2 will stop when the disk is full

  member      node    role     state      lag  image
  postgres-1  node-1  leader   running    –    spilo-17:4.0-p2
  postgres-2  node-2  replica  streaming  0 B  spilo-17:4.0-p2
  postgres-3  node-3  replica  streaming  0 B  spilo-17:4.0-p2

  etcd        3 of 3 members healthy
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/operate/backups.md
  next        switch over to postgres-3 on node-3: matriarch switchover --to postgres-3 --accept data-loss,lose-backups
              free up disk space on node-1, or enlarge the disk
              free up disk space on node-2, or enlarge the disk

  To look up a code in brackets, run `matriarch explain CODE`.
concerns: |
  exit 1
  critical cluster crm: writes are failing because the disk on node-1 is full. To do: switch over to postgres-3 on node-3: matriarch switchover --to postgres-3 --accept data-loss,lose-backups
  critical disk node-1: node-1 has 0 B of 15 GiB free in Docker's data directory; writes will fail when the disk is full. To do: free up disk space on node-1, or enlarge the disk
  critical disk node-2: node-2 has 0 B of 15 GiB free in Docker's data directory; postgres-2 will stop when the disk is full. To do: free up disk space on node-2, or enlarge the disk
---
only: [clients can write]
verify: |
  broken: clients can write: writes are failing because the disk on node-1 is full. To do: switch over to postgres-3 on node-3: matriarch switchover --to postgres-3 --accept data-loss,lose-backups
---
seen: { node-3: { freeSpace: 0 } }
only: [next]
status: |
  next        free up disk space on node-1, or enlarge the disk. Do not delete anything in pg_wal
---
# The switchover would begin with a check of that image, which failed on the full disk.
seen:
  node-3: { freeSpace: 14GiB }
  postgres-3: { container: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [next]
status: |
  next        free up disk space on node-1, or enlarge the disk. Do not delete anything in pg_wal
