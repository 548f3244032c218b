# The controller told a chat that nobody could write, whenever Patroni took more than three seconds.
applied: { pooler: { image: "pgbouncer:1.26.2", nodes: [node-1] } }
seen: { postgres-1: timed out }
concerns: |
  exit 1
  critical replica postgres-1: postgres-1 does not answer: timed out. To do: see why: matriarch logs postgres-1 --errors
---
only: [leader, leads, write]
verify: |
  unknown: one member leads, and all name it: no member says that it leads. To do: see matriarch status
  unknown: clients can write: no member says that it leads
  unknown: a successor could take over now: no member says that it leads
  unknown: HAProxy on node-1 writes to the leader: postgres-1. To do: see why: matriarch logs haproxy@node-1
  unknown: HAProxy on node-2 writes to the leader: postgres-1. To do: see why: matriarch logs haproxy@node-2
  unknown: HAProxy on node-3 writes to the leader: postgres-1. To do: see why: matriarch logs haproxy@node-3
  unknown: no WAL waits for the archive: the leader's Postgres could not be asked
  unknown: no data is damaged: the leader's Postgres could not be asked
  unknown: clients get connections: the leader's Postgres could not be asked
  unknown: transaction numbers are left: the leader's Postgres could not be asked
  unknown: no old transaction is open: the leader's Postgres could not be asked
  unknown: no slot keeps old WAL: the leader's Postgres could not be asked
---
# A pooler takes clients whoever leads, and a stale line of HAProxy is of another member.
seen: { haproxy: { pg_write postgres-1: DOWN, pg_write postgres-2: UP } }
concerns: |
  exit 1
  critical cluster crm: nobody can write, as no member says that it leads. To do: wait half a minute, as Patroni elects a leader by itself. If nobody leads then: matriarch recover --dry-run
  critical replica postgres-1: postgres-1 does not answer: timed out. To do: see why: matriarch logs postgres-1 --errors
---
# One server's word does not outweigh that of the others (S14).
seen: { haproxy: { pg_write postgres-2: DOWN }, haproxy@node-3: { pg_write postgres-1: UP } }
concerns: |
  exit 1
  critical cluster crm: nobody can write, as no member says that it leads. To do: wait half a minute, as Patroni elects a leader by itself. If nobody leads then: matriarch recover --dry-run
  critical replica postgres-1: postgres-1 does not answer: timed out. To do: see why: matriarch logs postgres-1 --errors
---
seen: { haproxy@node-2: { pg_write postgres-1: UP } }
concerns: |
  exit 1
  critical replica postgres-1: postgres-1 does not answer: timed out. To do: see why: matriarch logs postgres-1 --errors
