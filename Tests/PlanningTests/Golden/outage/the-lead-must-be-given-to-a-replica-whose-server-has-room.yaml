# It said to make room. The cure takes seconds, and was named nowhere.
seen:
  node-1 node-2: { freeSpace: 0, diskSize: 15GiB }
  node-3: { freeSpace: 14GiB, diskSize: 15GiB }
status: |
  crm is down: nobody can write, as no room is left on node-1 (and 2 more). postgres-1 leads (since the cluster was made).
    node-1 has 0 B of 15 GiB free where docker keeps its data; nobody can write when it is full
    node-2 has 0 B of 15 GiB free where docker keeps its data; postgres-2 stops when it is full

  member      node    role     state      lag  image
  postgres-1  node-1  leader   running    –    spilo-17:4.0-p2
  postgres-2  node-2  replica  streaming  0 B  spilo-17:4.0-p2
  postgres-3  node-3  replica  streaming  0 B  spilo-17:4.0-p2

  etcd        3 of 3 votes
  haproxy     node-1, node-2, node-3: writes to postgres-1, reads from postgres-2, postgres-3
  backups     none in the manifest; see docs/backups.md
  next        let postgres-3 on node-3 lead: matriarch switchover --to postgres-3 --accept archive-gap
              make room on node-1, or give it a larger disk
              make room on node-2, or give it a larger disk
concerns: |
  exit 1
  critical cluster crm: nobody can write, as no room is left on node-1. To do: let postgres-3 on node-3 lead: matriarch switchover --to postgres-3 --accept archive-gap
  critical disk node-1: node-1 has 0 B of 15 GiB free where docker keeps its data; nobody can write when it is full. To do: make room on node-1, or give it a larger disk
  critical disk node-2: node-2 has 0 B of 15 GiB free where docker keeps its data; postgres-2 stops when it is full. To do: make room on node-2, or give it a larger disk
---
only: [clients can write]
verify: |
  broken: clients can write: nobody can write, as no room is left on node-1. To do: let postgres-3 on node-3 lead: matriarch switchover --to postgres-3 --accept archive-gap
---
seen: { node-3: { freeSpace: 0 } }
only: [next]
status: |
  next        make room on node-1
