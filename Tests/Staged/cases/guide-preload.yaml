# The sample of docs/setup/extensions.md: pgaudit is added to the preloaded libraries.
right: The plan recreates each member.
before.yaml: &before
  nodes:
    { a: null, b: null, c: null,
      db-1: { address: 192.0.2.1, privateAddress: 10.0.0.1 },
      db-2: { address: 192.0.2.2, privateAddress: 10.0.0.2 },
      db-3: { address: 192.0.2.3, privateAddress: 10.0.0.3 } }
  etcd: { members: { etcd-1: { node: db-1 }, etcd-2: { node: db-2 }, etcd-3: { node: db-3 } } }
  haproxy: { nodes: [db-1, db-2, db-3] }
  postgres:
    members: &members { postgres-1: { node: db-1 }, postgres-2: { node: db-2 }, postgres-3: { node: db-3 } }
cluster.yaml:
  <<: *before
  postgres:
    members: *members
    spiloConfiguration:
      postgresql:
        parameters:
          shared_preload_libraries: bg_mon,pg_stat_statements,pgextwlist,pg_auth_mon,set_user,timescaledb,pg_cron,pg_stat_kcache,pgaudit
world:
  applied: before.yaml
run: matriarch plan cluster.yaml
has: [shared_preload_libraries, postgres-3, check the parameters]
exit: 0
