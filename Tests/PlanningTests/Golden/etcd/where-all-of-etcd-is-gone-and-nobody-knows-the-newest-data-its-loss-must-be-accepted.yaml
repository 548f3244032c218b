# "Create etcd-1, no disruption": the members run on without a leader, and any may come first.
seen: { etcd-1 etcd-2 etcd-3: lost, postgres-1 postgres-2 postgres-3: refused, haproxy: { postgres-1: DOWN, postgres-2: DOWN, postgres-3: DOWN } }
plan: |
  [] -> #1 create:etcd-1@node-1, hazard data-loss, no etcd yet; etcd lost its data, and Patroni's state with it. The member that starts first will lead. Rows that only another member has are lost
  [] -> #2 create:etcd-2@node-2, hazard data-loss, no etcd yet; etcd lost its data, and Patroni's state with it. The member that starts first will lead. Rows that only another member has are lost
  [] -> #3 create:etcd-3@node-3, hazard data-loss, no etcd yet; etcd lost its data, and Patroni's state with it. The member that starts first will lead. Rows that only another member has are lost
  [1,2,3] -> #4 restart:postgres-1, replicaRestart, Patroni does not answer: refused
  [1,2,3] -> #5 restart:postgres-2, replicaRestart, Patroni does not answer: refused
  [1,2,3] -> #6 restart:postgres-3, replicaRestart, Patroni does not answer: refused
  alarm: nobody can write, as no member says that it leads
