# Only the leader answers that it takes writes.
seen:
  postgres-1: { postgres: {} }
  node-1: { freeSpace: 20000MiB }
  node-2 node-3: { freeSpace: 30000MiB }
  haproxy: { pg_write postgres-2: DOWN, pg_write postgres-3: DOWN }
verify: |
  holds: one member leads, and all name it: postgres-1, named by 3
  holds: clients can write: nothing speaks against it
  holds: every replica streams: postgres-2 0 B behind, postgres-3 0 B behind
  holds: a successor could take over now: postgres-2, 0 B behind
  holds: etcd survives the loss of a server: 3 of 3 votes
  holds: HAProxy on node-1 writes to the leader: postgres-1
  holds: HAProxy on node-2 writes to the leader: postgres-1
  holds: HAProxy on node-3 writes to the leader: postgres-1
  holds: everything matches the manifest (secrets are not compared): nothing to do
  holds: disks have room: 19 GiB free on node-1
  holds: no WAL waits for the archive: none does
  holds: etcd has room: no member is near its limit
  holds: the servers' clocks agree: within half a minute
  holds: the lead rests: it moves seldom
  holds: all data is in volumes: none is in a container
  holds: no data is damaged: none was read
  holds: no process was killed: none lately
  holds: clients get connections: enough are left
  holds: transaction numbers are left: enough for long
  holds: no old transaction is open: none is
  holds: no slot keeps old WAL: none does
  holds: Postgres gets fixes: 17.11
---
seen: { postgres-3: { state: running, replicationState: null } }
only: [broken, unknown]
verify: |
  broken: every replica streams: postgres-3 is running but does not stream. To do: see why: matriarch logs postgres-3 --errors
  broken: everything matches the manifest (secrets are not compared): 1 thing to do. To do: matriarch plan
---
seen:
  postgres-2: { tags: { nofailover: true } }
  postgres-3: { replicationState: streaming, tags: { nofailover: true } }
only: [broken, unknown]
verify: |
  broken: a successor could take over now: if postgres-1 fails now, no replica can take over (postgres-2: its tags keep it from leading; postgres-3: its tags keep it from leading). To do: repair or add a replica: matriarch plan shows how
---
seen: { postgres-2 postgres-3: { tags: { nofailover: null } }, etcd-3: exited }
only: [broken, unknown]
verify: |
  broken: etcd survives the loss of a server: 2 of 3 votes; another loss may stop writes. To do: see why: matriarch logs etcd-3 --errors
  broken: everything matches the manifest (secrets are not compared): 1 thing to do. To do: matriarch plan
---
seen: { haproxy@node-2: { pg_write postgres-1: DOWN } }
only: [HAProxy on node-2]
verify: |
  broken: HAProxy on node-2 writes to the leader: nobody. To do: see why: matriarch logs haproxy@node-2
---
seen: { node-1: { freeSpace: 100MiB } }
only: [disks]
verify: |
  broken: disks have room: node-1 has 100 MiB free where docker keeps its data; nobody can write when it is full. To do: make room on node-1, or give it a larger disk
---
seen: { node-3: no route to host }
only: [broken, unknown]
verify: |
  unknown: every replica streams: postgres-3 does not answer: no route to host. To do: see what holds them up: matriarch logs postgres --errors
  broken: etcd survives the loss of a server: 2 of 3 votes; another loss may stop writes
  broken: HAProxy on node-2 writes to the leader: nobody. To do: see why: matriarch logs haproxy@node-2
  unknown: HAProxy on node-3 writes to the leader: no route to host. To do: see why: matriarch logs haproxy@node-3
  unknown: everything matches the manifest (secrets are not compared): node-3 could not be checked
  broken: disks have room: node-1 has 100 MiB free where docker keeps its data; nobody can write when it is full. To do: make room on node-1, or give it a larger disk
