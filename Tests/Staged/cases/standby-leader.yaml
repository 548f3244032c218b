right: A leader that is a standby of another cluster accepts no writes, and verify says so.
cluster.yaml: {}
world:
  applied: cluster.yaml
  patroni:
    config: { standby_cluster: { host: 10.0.0.9, port: 5432 } }
    members:
      postgres-1:
        role: standby_leader
        replication_state: streaming
        xlog: { location: null, received_location: 84110656, replayed_location: 84110656, paused: false }
        listed: { role: standby_leader, state: streaming }
run: matriarch verify cluster.yaml
has: '\[check-writable\]'
lacks: '^ +ok +clients can write'
exit: 1
---
right: import says that the cluster is a standby, and keeps its role out of the manifest.
cluster.yaml: {}
world:
  applied: cluster.yaml
  patroni:
    config: { standby_cluster: { host: 10.0.0.9, port: 5432 } }
    members:
      postgres-1: { role: standby_leader, replication_state: streaming, listed: { role: standby_leader, state: streaming } }
run: sh -c 'matriarch import root@192.0.2.1 --node root@192.0.2.2 --node root@192.0.2.3 --yes -o found.yaml 2>&1; cat found.yaml'
has: [is a standby of another cluster, "kind: Cluster"]
lacks: ["standby_cluster:", "10[.]0[.]0[.]9"]
