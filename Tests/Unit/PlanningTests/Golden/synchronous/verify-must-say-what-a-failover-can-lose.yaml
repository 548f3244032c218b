# Nothing said that a failover of an asynchronous cluster loses commits.
only: ["failover can lose"]
verify: |
  holds: what a failover can lose: the most recent commits, because replication is asynchronous. To prevent that, set postgres.synchronous: true
---
applied: { postgres: { configuration: { synchronous_mode: true } } }
seen: { postgres-1: { postgres: {}, replication: { postgres-2: { state: streaming, syncState: sync } } } }
only: ["failover can lose"]
verify: |
  unknown: what a failover can lose: no failover is possible now
---
seen: { postgres-1: { replication: { postgres-2: { syncState: async } } } }
only: ["failover can lose"]
verify: |
  unknown: what a failover can lose: no failover is possible now
