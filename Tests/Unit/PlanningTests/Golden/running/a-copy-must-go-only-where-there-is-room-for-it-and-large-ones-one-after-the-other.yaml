# A copy that fills its disk ends what else is on it.
manifest: { postgres: { replicas: 4 } }
seen:
  postgres-1: { postgres: { size: 5000MiB } }
  node-1 node-2 node-3: { freeSpace: 4000MiB }
only: [add, blocked]
plan: |
  [] -> #1 add:postgres-4, postgres-4 does not exist
  [1] -> #2 add:postgres-5, postgres-5 does not exist
  blocked: [no-space-for-replica] postgres-4: node-1 has 3.9 GiB free in Docker's data directory; expected 4.8 GiB free, because postgres-1 has 4.8 GiB of data. To do: Free up disk space on node-1, or put the member on another server, then try again.
  blocked: [no-space-for-replica] postgres-5: node-2 has 3.9 GiB free in Docker's data directory; expected 4.8 GiB free, because postgres-1 has 4.8 GiB of data. To do: Free up disk space on node-2, or put the member on another server, then try again.
---
seen: { node-1 node-2 node-3: { freeSpace: 90000MiB } }
only: [add, blocked]
plan: |
  [] -> #1 add:postgres-4, postgres-4 does not exist
  [1] -> #2 add:postgres-5, postgres-5 does not exist
---
seen: { postgres-1: { postgres: { size: 100MiB } } }
only: [add, blocked]
plan: |
  [] -> #1 add:postgres-4, postgres-4 does not exist
  [] -> #2 add:postgres-5, postgres-5 does not exist
---
seen: { postgres-1: { postgres: { size: null } }, node-1 node-2 node-3: { freeSpace: 2000MiB } }
only: [add, blocked, space for a new replica]
plan: |
  [] -> #1 add:postgres-4, postgres-4 does not exist
  [1] -> #2 add:postgres-5, postgres-5 does not exist
  note: [data-size-unknown] the size of postgres-1's data is unknown: check that there is enough disk space for a new replica
