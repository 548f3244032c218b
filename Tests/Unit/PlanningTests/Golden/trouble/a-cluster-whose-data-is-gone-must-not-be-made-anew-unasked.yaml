# docker's disk was not mounted after a reboot: `status` was content, and a scheduled apply made an empty
# cluster for the clients to write into.
seen: { etcd-1 etcd-2 etcd-3 postgres-1 postgres-2 postgres-3 haproxy: lost }
concerns: |
  exit 1
  critical cluster crm: a cluster existed here, but all of its data is missing. To do: if a disk is not mounted on node-1, mount it and restart Docker there. Otherwise restore from the backups: matriarch restore --to latest --in-place
# What the old database had been given, the new one lacks.
plan: |
  [] -> #1 create:etcd-1@node-1, etcd does not exist yet
  [] -> #2 create:etcd-2@node-2, etcd does not exist yet
  [] -> #3 create:etcd-3@node-3, etcd does not exist yet
  [] -> #4 forget-database:node-1, its data is gone
  [1,2,3,4] -> #5 bootstrap:postgres-1, hazard data-loss, a cluster existed here, but all of its data is missing
  [5] -> #6 configure, configuration.postgresql.parameters.tcp_keepalives_count (not set) → 4; configuration.postgresql.parameters.tcp_keepalives_idle (not set) → 5; configuration.postgresql.parameters.tcp_keepalives_interval (not set) → 3; configuration.ttl (not set) → 30
  [6] -> #7 add:postgres-2, postgres-2 does not exist
  [6] -> #8 add:postgres-3, postgres-3 does not exist
  [6] -> #9 database:crm, database crm has not been prepared yet; existing objects and data are kept
  [9] -> #10 create:haproxy@node-1, there is no container for haproxy on node-1
  [9] -> #11 create:haproxy@node-2, there is no container for haproxy on node-2
  [9] -> #12 create:haproxy@node-3, there is no container for haproxy on node-3
  impact: data lost: data is deleted or replaced
  alarm: a cluster existed here, but all of its data is missing
