# The verdict that wakes people. "shop is healthy" and exit 0 stood over most of these.
concerns: |
  exit 0
---
# A disk without room under the leader.
seen: { node-1: { freeSpace: 3MiB, diskSize: 20GiB } }
concerns: |
  exit 1
  critical cluster crm: writes are failing because the disk on node-1 is full. To do: switch over to postgres-2 on node-2: matriarch switchover --to postgres-2 --accept data-loss,lose-backups
  critical disk node-1: node-1 has 3.0 MiB of 20 GiB free in Docker's data directory; writes will fail when the disk is full. To do: free up disk space on node-1, or enlarge the disk
---
# Writes that the leader refuses.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1:
    postgres:
      refusal:
        reason: "could not open file 'base/5/7': Read-only file system"
        at: 22:14:03 UTC
        isNow: false
        isForRoom: false
concerns: |
  exit 1
  critical cluster crm: writes are failing because postgres-1 is rejecting them: could not open file 'base/5/7': Read-only file system (logged at 22:14:03 UTC). To do: check the log: matriarch logs postgres-1 --errors
---
# A leader that is read-only.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { isReadOnly: true } } }
concerns: |
  exit 1
  critical cluster crm: writes are failing because default_transaction_read_only is on. To do: if that setting is no longer needed, remove it from the PostgreSQL configuration
---
# A database that is read-only.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { readOnlyDatabases: [crm] } } }
concerns: |
  exit 1
  critical cluster crm: writes are failing because default_transaction_read_only is on in the database crm. To do: if that setting is no longer needed, reset it and have clients reconnect: matriarch psql --database postgres -- -c 'ALTER DATABASE "crm" RESET default_transaction_read_only'
---
# Commits that no replica confirms.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { unconfirmed: 3 } } }
concerns: |
  exit 1
  critical cluster crm: writes are blocked because postgres-1 is waiting for a synchronous standby to confirm 3 commits. To do: check the replicas' logs: matriarch logs postgres --errors
---
# No transaction numbers.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { numbers: { left: 3000000, database: crm, usual: 200000000 } } } }
concerns: |
  exit 1
  critical cluster crm: writes are failing because postgres-1 has run out of transaction IDs. To do: freeze old rows: matriarch psql --database crm -- -c 'VACUUM (FREEZE, VERBOSE)'
  critical wraparound postgres-1: postgres-1 has 3 million transaction IDs left in the database crm, and will refuse writes when they run out. To do: freeze old rows: matriarch psql --database crm -- -c 'VACUUM (FREEZE, VERBOSE)'
---
# Few transaction numbers.
seen: { postgres-1: { postgres: { numbers: { left: 400000000 } } } }
concerns: |
  exit 1
  critical wraparound postgres-1: postgres-1 has 400 million transaction IDs left in the database crm, and will refuse writes when they run out. To do: freeze old rows: matriarch psql --database crm -- -c 'VACUUM (FREEZE, VERBOSE)'
---
# Transaction numbers that nobody frees.
seen: { postgres-1: { postgres: { numbers: { left: 1000000000 } } } }
concerns: |
  exit 0
  warning wraparound postgres-1: postgres-1 has 1000 million transaction IDs left in the database crm, and will refuse writes when they run out. To do: freeze old rows: matriarch psql --database crm -- -c 'VACUUM (FREEZE, VERBOSE)'
---
# A restless lead.
applied: {}
seen:
  node-1 node-2 node-3: { clock: 100000 }
  history:
    - &t { timeline: 2, leader: postgres-2, since: "1970-01-02T03:40:00Z" }
    - *t
    - *t
    - *t
    - *t
    - *t
concerns: |
  exit 0
  warning lead crm: the leader has changed 6 times in the last 3 hours. To do: check the logs around those changes: matriarch logs postgres etcd --grep leader --since 3h. Common causes are a slow etcd disk, network problems and too few CPUs
---
seen:
  history:
    - &t { timeline: 2, leader: postgres-2, since: "1970-01-02T03:40:00Z" }
    - &s { timeline: 1, leader: postgres-2, since: "1970-01-01T13:53:20Z" }
    - *s
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
    - *t
concerns: |
  exit 1
  critical lead crm: the leader has changed 24 times in the last 3 hours. To do: check the logs around those changes: matriarch logs postgres etcd --grep leader --since 3h. Common causes are a slow etcd disk, network problems and too few CPUs
---
# Data in no volume.
applied: {}
seen: { postgres-2: { container: { mounts: [] } } }
concerns: |
  exit 1
  critical data postgres-2: the data of postgres-2 is not in a volume, so recreating the container would delete it. To do: move the data into a volume at /home/postgres/pgdata, one member at a time and the leader last. Until then, do not run docker compose up or down on node-2
---
# A replica's damaged data.
applied: {}
seen: { postgres-2: { postgres: { damagedPage: { database: crm, seconds: 300 } } } }
concerns: |
  exit 1
  critical damage postgres-2: postgres-2 read corrupt data in the database crm 5 min ago: its disk or memory may be faulty. To do: rebuild the member from a healthy copy: matriarch rebuild postgres-2
---
# The leader's damaged data.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { damagedPage: { database: "", seconds: 7200 } } } }
concerns: |
  exit 1
  critical damage postgres-1: postgres-1 read corrupt data 2 h ago: its disk or memory may be faulty. To do: run matriarch switchover, and then rebuild the member from a healthy copy: matriarch rebuild postgres-1
---
# A member that ran out of memory.
applied: {}
seen: { postgres-2: { container: { isOutOfMemory: true, memory: 1GiB } } }
concerns: |
  exit 0
  warning crash postgres-2: postgres-2 ran out of memory (limit: 1.0 GiB), and the kernel killed one of its processes. To do: give postgres-2 more memory in the manifest (resources), or lower shared_buffers and work_mem
---
# A part that ran out of memory.
applied: {}
seen: { haproxy@node-2: { container: { isOutOfMemory: true } } }
concerns: |
  exit 0
  warning crash haproxy on node-2: haproxy on node-2 ran out of memory, and the kernel killed one of its processes. To do: see what is using the memory on node-2: matriarch status --detailed
---
# Sessions that were all ended.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { crashed: 300 } } }
concerns: |
  exit 1
  critical crash postgres-1: a process of postgres-1 was killed or crashed, and all sessions were terminated 5 min ago. To do: check the log: matriarch logs postgres-1 --errors
---
# A pause.
applied: {}
seen: { postgres-1 postgres-2 postgres-3: { isPaused: true } }
concerns: |
  exit 1
  critical pause crm: Patroni is paused, so automatic failover is disabled. To do: when the manual work is finished, resume Patroni: matriarch resume
---
# A disk with 30 GiB of 1 TiB.
applied: {}
seen: { node-1: { freeSpace: 30GiB, diskSize: 1TiB } }
concerns: |
  exit 0
  warning disk node-1: node-1 has 30 GiB of 1.0 TiB free in Docker's data directory; writes will fail when the disk is full. To do: free up disk space on node-1, or enlarge the disk
---
# A leader's disk with 8 GiB.
seen: { node-1: { freeSpace: 8GiB } }
concerns: |
  exit 1
  critical disk node-1: node-1 has 8.0 GiB of 1.0 TiB free in Docker's data directory; writes will fail when the disk is full. To do: free up disk space on node-1, or enlarge the disk
---
# A disk that an archive fills.
from: bases/the-leader-says-how-it-is
seen:
  node-1: { freeSpace: 200GiB, diskSize: 1TiB }
  postgres-1:
    postgres: { archiving: { seconds: 7200, file: "000000010000000000000007" }, growth: 25MiB }
concerns: |
  exit 1
  critical archive the WAL archive: postgres-1 has not archived any WAL for 2 h, and the file 000000010000000000000007 is still pending. To do: check the log: matriarch logs postgres-1 --errors
  critical disk postgres-1: postgres-1 is retaining WAL that cannot be archived; the disk will be full in about 2 h. To do: fix WAL archiving, or free up disk space on the server that runs postgres-1
---
# An archive that fails.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { archiving: { seconds: 7200, file: "000000010000000000000007" } } } }
concerns: |
  exit 1
  critical archive the WAL archive: postgres-1 has not archived any WAL for 2 h, and the file 000000010000000000000007 is still pending. To do: check the log: matriarch logs postgres-1 --errors
---
# An archive that lags.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { archives: true, archiveWaits: 2400 } } }
concerns: |
  exit 0
  warning archive postgres-1: the WAL archive of postgres-1 is 40 min behind. To do: check whether the object storage is slow or the archive command hangs: matriarch logs postgres-1 --errors
---
# No connection for clients.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { connections: { open: 97 } } } }
concerns: |
  exit 1
  critical connections postgres-1: postgres-1 has no connections left: 97 of 97 are in use. To do: terminate unneeded sessions, or raise max_connections in the manifest
---
# Few connections.
seen: { postgres-1: { postgres: { connections: { open: 90 } } } }
concerns: |
  exit 0
  warning connections postgres-1: postgres-1 has few connections left: 90 of 97 are in use. To do: terminate unneeded sessions, or raise max_connections in the manifest
---
# No connection for anybody.
from: bases/the-leader-says-how-it-is
seen: { postgres-1: { postgres: { isKnown: false, isBusy: true, isFull: true } } }
concerns: |
  exit 1
  critical connections postgres-1: postgres-1 is refusing all connections, including Matriarch's: all connection slots are in use. To do: terminate unneeded sessions, or raise max_connections in the manifest
---
# Nobody to take over.
applied: {}
seen: { postgres-2 postgres-3: { tags: { nofailover: true } } }
concerns: |
  exit 1
  critical successor postgres-1: if postgres-1 fails now, no replica can be promoted (postgres-2: its tags prevent its promotion; postgres-3: its tags prevent its promotion). To do: repair or add a replica. To see how, run: matriarch plan
---
# A replica that does not stream.
applied: {}
seen:
  postgres-3:
    replicationState: null
    postgres: { complaint: could not connect, complainedAt: 22:14:03 UTC }
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 is running but not streaming: could not connect (logged at 22:14:03 UTC). To do: check the log: matriarch logs postgres-3 --errors
---
# A replica whose container was removed.
applied: {}
seen: { postgres-3: removed }
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 has no container
---
# Nobody there to take over.
seen: { postgres-2: { tags: { nofailover: true } } }
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 has no container
  critical successor postgres-1: if postgres-1 fails now, no replica can be promoted (postgres-2: its tags prevent its promotion; postgres-3 has no container). To do: repair or add a replica. To see how, run: matriarch plan
---
# A service whose container was removed.
applied: {}
seen: { haproxy@node-3: removed }
concerns: |
  exit 1
  critical part haproxy on node-3: haproxy on node-3 has no container
---
# A replica on its way.
applied: {}
seen: { postgres-3: { state: creating replica, replicationState: null } }
concerns: |
  exit 1
  warning replica postgres-3: postgres-3 is being cloned
---
# A clone that gets nowhere.
seen: { postgres-1: { postgres: { connections: { open: 10, allowed: 97 } } } }
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 is being cloned. To do: check the log: matriarch logs postgres-3 --errors
---
# A clone that has just begun.
seen: { postgres-3: { container: { startedAt: 9980 } } }
concerns: |
  exit 1
  warning replica postgres-3: postgres-3 is being cloned
---
# A clone that is sent.
seen: { postgres-3: { container: { startedAt: 100 } }, postgres-1: { postgres: { copies: 1 } } }
concerns: |
  exit 1
  warning replica postgres-3: postgres-3 is being cloned
---
# A leader that starts.
applied: {}
seen: { postgres-1: { state: starting } }
concerns: |
  exit 1
  critical cluster crm: writes are failing because postgres-1 is the leader, but PostgreSQL is starting. To do: check the log: matriarch logs postgres-1 --errors. Patroni fails over once the start has taken 300 s (primary_start_timeout). To replace the leader now: matriarch switchover --accept data-loss,outage
---
# A leader that is too slow.
seen: { postgres-1: { state: unknown } }
concerns: |
  exit 1
  critical cluster crm: writes are failing because postgres-1 is the leader, but PostgreSQL is not answering Patroni in time. To do: check the log: matriarch logs postgres-1 --errors. Patroni does not fail over while it can renew the leader lock. To replace the leader now: matriarch switchover --accept data-loss,outage
---
# No synchronous replica yet.
applied: {}
seen: { configuration: { synchronous_mode: true } }
concerns: |
  exit 0
  warning successor postgres-1: if postgres-1 fails now, no replica can be promoted (postgres-2: it is not the synchronous standby; postgres-3: it is not the synchronous standby)
---
# An old transaction beside a dump.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1:
    postgres:
      transaction: { seconds: 60, user: postgres, application: pg_dump }
      oldest: { seconds: 11000, user: etl, application: nightly }
concerns: |
  exit 0
  warning transaction postgres-1: a transaction by the role etl (nightly) on postgres-1 has been open for 3 h. To do: if the transaction is not needed, open matriarch psql and terminate its session
---
# A dump that others wait for.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1:
    postgres:
      blocker: { seconds: 400, user: postgres, application: pg_dump, pid: 71 }
      transaction: { seconds: 400, user: postgres, application: pg_dump, pid: 71 }
      waiting: 4
concerns: |
  exit 1
  critical transaction postgres-1: a transaction by the role postgres (pg_dump) on postgres-1 has been open for 6 min, and 4 sessions are waiting for locks. To do: if the transaction is not needed, open matriarch psql and terminate its session: SELECT pg_terminate_backend(71)
---
# A prepared transaction.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1:
    postgres: { prepared: { seconds: 1200, name: t1, database: crm, isWaitedFor: false } }
concerns: |
  exit 0
  warning prepared postgres-1: the prepared transaction t1 in the database crm has held its locks for 20 min. To do: check with the transaction's owner. Then open matriarch psql, connect to the database crm, and run COMMIT PREPARED or ROLLBACK PREPARED
---
# A slot that nobody reads.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1: { postgres: { idleSlot: { name: old, isRead: false, held: 5000MiB, growth: 0 } } }
concerns: |
  exit 0
  warning slot postgres-1: the replication slot old on postgres-1 is inactive, so PostgreSQL retains 4.8 GiB of WAL for it. To do: if the slot old is no longer needed, open matriarch psql and run: SELECT pg_drop_replication_slot('old')
---
# A reader that catches up.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1:
    postgres: { idleSlot: { name: postgres_2, isRead: true, held: 5000MiB, growth: 1000MiB } }
concerns: |
  exit 0
  warning slot postgres-1: the consumer of the replication slot postgres_2 is not keeping up with postgres-1, so PostgreSQL retains 4.8 GiB of WAL for it. To do: find out why postgres-2, which uses this slot, is lagging: matriarch logs postgres-2 --errors
---
# A reader far behind, beside a small slot that nobody reads.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1:
    postgres:
      idleSlot: { name: old, isRead: false, held: 1MiB, growth: 0 }
      slowReader: { name: postgres_2, isRead: true, held: 5000MiB, growth: 0 }
concerns: |
  exit 0
  warning slot postgres-1: the consumer of the replication slot postgres_2 is not keeping up with postgres-1, so PostgreSQL retains 4.8 GiB of WAL for it. To do: find out why postgres-2, which uses this slot, is lagging: matriarch logs postgres-2 --errors
---
# A replica that starts.
applied: {}
seen:
  postgres-3:
    { state: starting, replicationState: null, postgres: { isKnown: false, uptime: 200 } }
concerns: |
  exit 1
  warning replica postgres-3: postgres-3 is starting
---
# A replica that starts for ever.
seen:
  postgres-3:
    postgres: { uptime: 734, complaint: requested WAL segment has already been removed }
concerns: |
  exit 1
  critical replica postgres-3: postgres-3 has been starting for 12 min: requested WAL segment has already been removed. To do: rebuild the replica from the leader: matriarch rebuild postgres-3
---
# A replica that restarts. Its old Postgres ran for a day.
seen: { postgres-3: { state: restarting, postgres: { uptime: 86400, complaint: null } } }
concerns: |
  exit 1
  warning replica postgres-3: postgres-3 is restarting
---
# A successor that lacks too much.
applied: {}
seen:
  postgres-1: { location: 5368709120 }
  postgres-2 postgres-3: { location: 4294967296, receivedLocation: 4294967296 }
concerns: |
  exit 1
  critical successor postgres-1: if postgres-1 fails now, no replica can be promoted (postgres-2: it is 1.0 GiB behind, which exceeds maximum_lag_on_failover; postgres-3: it is 1.0 GiB behind, which exceeds maximum_lag_on_failover). To do: repair or add a replica. To see how, run: matriarch plan
---
# A server in maintenance.
from: bases/node-3-is-in-maintenance
concerns: |
  exit 0
  warning maintenance node-3: node-3 has been in maintenance since 1970-01-01T02:30:00Z, so plans skip it. To do: when the maintenance is finished, run: matriarch maintain … node-3 --done
---
# Etcd at four fifths.
applied: {}
seen: { etcd-1: { size: 1800MiB } }
concerns: |
  exit 0
  warning etcd_space etcd-1: etcd-1 uses 1.7 GiB of its 2.0 GiB storage quota, and will reject writes when the quota is reached. To do: compact and defragment etcd, one member at a time: matriarch apply
---
# A full etcd.
applied: {}
seen: { etcd-1: { isHealthy: false, alarm: NOSPACE } }
concerns: |
  exit 1
  critical etcd_space etcd-1: etcd-1 has reached its storage quota and is rejecting writes. To do: compact and defragment etcd, one member at a time: matriarch apply
---
# Clocks that differ.
applied: {}
seen: { node-2: { clock: 10300 }, postgres-2: { answeredAt: 10300, dcsLastSeen: 10300 } }
concerns: |
  exit 0
  warning clock node-1: the clock of node-2 is 5 min ahead of the clock of node-1. To do: enable time synchronization on both servers: timedatectl set-ntp true
---
# A version without fixes.
applied: {}
seen: { postgres-2: { serverVersion: 120022 }, node-1 node-2 node-3: { clock: 1797933600 } }
concerns: |
  exit 0
  warning version crm: PostgreSQL no longer receives security fixes: the cluster runs 12.22, which reached end of life in November 2024. To do: upgrade to a newer major version (see docs/change/upgrades.md)
---
# A certificate that ends.
from: bases/the-leader-says-how-it-is
seen:
  postgres-1: { postgres: { certificate: { end: "Jan 20 15:00:00 2027 GMT", isDue: true } } }
concerns: |
  exit 0
  warning certificate postgres-1: the certificate of postgres-1 expires on Jan 20 15:00:00 2027 GMT. To do: replace the files that ssl_cert_file and ssl_key_file point to on postgres-1, then reload PostgreSQL. If they are new already, the log says why the reload failed
---
# A member too many.
applied: {}
manifest: { postgres: { replicas: 1, members: { postgres-3: null } } }
concerns: |
  exit 0
  warning undeclared postgres-3: postgres-3 on node-3 is no longer in the manifest, and the next apply removes it
---
# A cluster where nobody leads.
applied: {}
seen: { postgres-1: { role: replica } }
concerns: |
  exit 1
  critical cluster crm: writes are failing because no member reports being the leader. To do: wait 30 seconds for Patroni to elect a leader. If there is still no leader, run: matriarch recover --dry-run
---
# No HAProxy that runs.
applied: {}
seen: { haproxy: exited }
concerns: |
  exit 1
  critical cluster crm: writes are failing because no HAProxy can reach the leader. To do: check the log: matriarch logs haproxy --errors
  critical part haproxy on node-1: haproxy on node-1 has exited. To do: check the log: matriarch logs haproxy@node-1 --errors
  critical part haproxy on node-2: haproxy on node-2 has exited. To do: check the log: matriarch logs haproxy@node-2 --errors
  critical part haproxy on node-3: haproxy on node-3 has exited. To do: check the log: matriarch logs haproxy@node-3 --errors
---
# An HAProxy that was stopped.
applied: {}
seen: { haproxy@node-1: exited }
concerns: |
  exit 1
  critical part haproxy on node-1: haproxy on node-1 has exited. To do: check the log: matriarch logs haproxy@node-1 --errors
---
# An HAProxy without a way to the leader.
applied: {}
seen: { haproxy@node-1: { postgres-1: DOWN, postgres-2: DOWN, postgres-3: DOWN } }
concerns: |
  exit 1
  critical part haproxy on node-1: haproxy on node-1 has no backend server for writes. To do: check that node-1 can reach the members' ports
---
# An HAProxy that does not answer.
applied: {}
seen: { haproxy@node-2: refused }
concerns: |
  exit 1
  warning unseen haproxy on node-2: haproxy on node-2 could not be checked: refused
---
# An etcd that does not answer.
applied: {}
seen: { etcd-1: timed out }
concerns: |
  exit 1
  critical etcd etcd-1: etcd-1 does not answer: timed out. To do: check the log: matriarch logs etcd-1 --errors
---
# An etcd that somebody paused.
applied: {}
seen: { etcd-2: paused }
concerns: |
  exit 1
  critical etcd etcd-2: etcd-2 is not running: its container is paused. To do: unpause the container: matriarch start
---
# An etcd that is not healthy.
applied: {}
seen: { etcd-2: { isHealthy: false } }
concerns: |
  exit 1
  critical etcd etcd-2: etcd-2 is not healthy. To do: check the log: matriarch logs etcd-2 --errors
---
# Settings that nobody could read.
applied: {}
seen: { configuration: timed out }
concerns: |
  exit 1
  warning unseen Patroni's configuration: Patroni's configuration could not be checked: timed out
---
# A server that does not answer.
applied: {}
seen: { node-3: no route to host }
concerns: |
  exit 1
  warning unseen node-3: node-3 could not be checked: no route to host. To do: make node-3 reachable; most changes are blocked until then
---
# A replica that streams beside a silent Patroni.
applied: {}
seen:
  postgres-3: timed out
  postgres-1: { replication: { postgres-3: { state: streaming, syncState: async } } }
concerns: |
  exit 1
  warning replica postgres-3: postgres-3 is streaming, but its Patroni is not responding: timed out
---
# A leader that cannot be asked.
applied: {}
seen: { postgres-1: { postgres: "exit status 126: no space left" } }
concerns: |
  exit 0
  warning unasked postgres-1: postgres-1 did not report its connections, transactions and replication slots: exit status 126: no space left. To do: check that postgres-1 responds: matriarch psql -- -c 'select 1'
---
# A container that ends again and again.
applied: {}
seen: { node-1 node-2 node-3: { clock: 100000 }, haproxy@node-2: { container: { restartCount: 7, startedAt: 99880 } } }
concerns: |
  exit 0
  warning crash haproxy on node-2: haproxy on node-2 has exited 7 times, most recently 2 min ago, and was restarted by Docker. To do: check the log: matriarch logs haproxy@node-2 --errors
