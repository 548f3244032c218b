# `verify` never ended with 0 there.
applied:
  nodes: { node-2: null, node-3: null }
  etcd: { members: { etcd-2: null, etcd-3: null } }
  postgres: { replicas: 0, members: null }
  haproxy: null
verify: |
  holds: one member leads, and all name it: postgres-1, named by 1
  holds: clients can write: nothing speaks against it
  holds: everything matches the manifest (secrets are not compared): nothing to do
  unknown: disks have room: no server said
  unknown: no WAL waits for the archive: the leader's Postgres could not be asked
  holds: etcd has room: no member is near its limit
  holds: the servers' clocks agree: within half a minute
  holds: the lead rests: it moves seldom
  holds: all data is in volumes: none is in a container
  unknown: no data is damaged: the leader's Postgres could not be asked
  holds: no process was killed: none lately
  unknown: clients get connections: the leader's Postgres could not be asked
  unknown: transaction numbers are left: the leader's Postgres could not be asked
  unknown: no old transaction is open: the leader's Postgres could not be asked
  unknown: no slot keeps old WAL: the leader's Postgres could not be asked
  holds: Postgres gets fixes: 17.11
