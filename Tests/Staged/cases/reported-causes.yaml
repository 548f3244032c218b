# autobase-tech/autobase #528: etcd has reached its quota and refuses Patroni's writes. Here the leader lock has expired.
right: status leads with the full etcd, and gives no advice about the members.
cluster.yaml: {}
world:
  applied: cluster.yaml
  etcd: { alarm: NOSPACE }
  patroni:
    leader: nobody
    members:
      postgres-1: &waiting { replication_state: null, listed: { state: running } }
      postgres-2: *waiting
      postgres-3: *waiting
run: matriarch status cluster.yaml
has: ['shop is .*(quota|NOSPACE)', '^next.*(compact|defrag|matriarch (plan|apply))']
lacks: ['matriarch (rebuild|recover)', 'matriarch logs .*postgres', repair or add a replica]
exit: 1
---
# patroni/patroni #2307, zalando/spilo #854: the mode of the leader's data directory changed, and PostgreSQL no longer
# starts. It says so before it opens its own log, so the line is in the log of the container, which keeps running.
right: status quotes the wrong permissions, and does not blame the replicas.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a:
      containers:
        postgres-1:
          logs:
            - '2026-12-22 13:27:44 UTC [18805]: [1-1] 6284f450.4975 0 FATAL:  data directory "/home/postgres/pgdata/pgroot/data" has invalid permissions'
            - "2026-12-22 13:27:44 UTC [18805]: [2-1] 6284f450.4975 0 DETAIL:  Permissions should be u=rwx (0700) or u=rwx,g=rx (0750)."
            - "2026-12-22 13:27:45,101 ERROR: postmaster is not running"
            - "2026-12-22 13:27:45,104 INFO: Lock owner: postgres-1; I am postgres-1"
            - "2026-12-22 13:27:45,110 INFO: failed to start postgres"
  patroni:
    members:
      postgres-1: { state: start failed, xlog: null, replication: null, timeline: null, listed: { state: start failed } }
      postgres-2: &waiting { replication_state: null, listed: { state: running } }
      postgres-3: *waiting
  docker: { activity: { postgres-1: "" } }
run: matriarch status cluster.yaml
has: [invalid permissions, '^next.*(postgres-1|--keep)']
lacks: [repair or add a replica, 'matriarch (logs|rebuild) \S+ postgres-[23]']
exit: 1
---
# patroni/patroni #3403: all etcd members were stopped, and the leader demoted itself.
right: status leads with etcd, and the first step is to start it.
cluster.yaml: {}
world:
  applied: cluster.yaml
  servers:
    a: { containers: { etcd-1: { state: exited } } }
    b: { containers: { etcd-2: { state: exited } } }
    c: { containers: { etcd-3: { state: exited } } }
  patroni:
    leader: nobody
    members:
      postgres-1: &waiting { without_etcd: 600, replication_state: null, listed: { state: running } }
      postgres-2: *waiting
      postgres-3: *waiting
run: matriarch status cluster.yaml
has: ['shop is .*etcd', '^next.*matriarch (start|plan|apply)']
lacks: [matriarch rebuild, 'matriarch logs .*postgres', repair or add a replica]
exit: 1
