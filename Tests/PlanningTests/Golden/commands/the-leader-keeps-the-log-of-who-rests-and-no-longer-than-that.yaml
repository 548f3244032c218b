# After half an hour Patroni dropped its slot, and all of its data had to be copied anew.
command: maintain node-3
plan: |
  [] -> #1 move-etcd-lead:etcd-3, etcd-3 leads etcd, and node-3 is to be stopped
  [1] -> #2 keep-log:node-3, without it, all of the data has to be copied after the maintenance
  [2] -> #3 stop:haproxy@node-3, node-3 is to be stopped for maintenance
  [3] -> #4 stop:postgres-3@node-3, replicaRestart, node-3 is to be stopped for maintenance
  [4] -> #5 stop:etcd-3@node-3, node-3 is to be stopped for maintenance
  [5] -> #6 mark:node-3, apply leaves node-3 alone until its maintenance is done
---
only: [keep-log]
details: |
  keep-log:node-3 (keep the WAL for postgres-3)
    does patroni configure configuration={"slots":{"postgres_3":{"for":"maintenance","type":"physical"}}}
    if cluster_settled
    until configuration_holds configuration={"slots":{"postgres_3":{"for":"maintenance","type":"physical"}}}
---
seen: { configuration: { slots: { postgres_3: { type: physical, for: maintenance } } } }
plan: |
  [] -> #1 move-etcd-lead:etcd-3, etcd-3 leads etcd, and node-3 is to be stopped
  [1] -> #2 stop:haproxy@node-3, node-3 is to be stopped for maintenance
  [2] -> #3 stop:postgres-3@node-3, replicaRestart, node-3 is to be stopped for maintenance
  [3] -> #4 stop:etcd-3@node-3, node-3 is to be stopped for maintenance
  [4] -> #5 mark:node-3, apply leaves node-3 alone until its maintenance is done
---
# An apply meanwhile leaves it alone, and does not ask for it to be declared.
from: bases/node-3-is-in-maintenance
seen: { configuration: { slots: { postgres_3: { type: physical, for: maintenance } } } }
plan: nothing
---
applied: {}
seen:
  configuration: { slots: { postgres_3: { type: physical, for: maintenance } } }
  postgres-3: exited
command: maintain node-3 --done
plan: |
  [] -> #1 start:postgres-3@node-3, its container is stopped
  [1] -> #2 let-go-of-log:postgres-3, its maintenance is over, and it streams
---
# Whoever ended the maintenance in another way: the next plan sees to it.
applied: {}
seen: { configuration: { slots: { postgres_3: { type: physical, for: maintenance } } } }
details: |
  let-go-of-log:postgres-3 (keep no more WAL for postgres-3 than it needs)
    does patroni configure configuration={"slots":{"postgres_3":null}}
    if cluster_settled
    until configuration_holds configuration={"slots":{"postgres_3":null}}
---
# Nobody comes back under that name.
seen:
  configuration: { slots: { postgres_3: null, postgres_9: { type: physical, for: maintenance } } }
details: |
  let-go-of-log:postgres_9 (keep no more WAL for postgres_9 than it needs)
    does patroni configure configuration={"slots":{"postgres_9":null}}
    if cluster_settled
    until configuration_holds configuration={"slots":{"postgres_9":null}}
---
# A person may have declared it, and then it stays.
seen: { configuration: { slots: { postgres_9: null, postgres_3: { type: physical } } } }
plan: |
  note: the replication slot postgres_3: the manifest does not have it, and every member keeps WAL for it. To drop it, set postgres.configuration.slots.postgres_3 to null
---
command: maintain node-3
plan: |
  [] -> #1 move-etcd-lead:etcd-3, etcd-3 leads etcd, and node-3 is to be stopped
  [1] -> #2 stop:haproxy@node-3, node-3 is to be stopped for maintenance
  [2] -> #3 stop:postgres-3@node-3, replicaRestart, node-3 is to be stopped for maintenance
  [3] -> #4 stop:etcd-3@node-3, node-3 is to be stopped for maintenance
  [4] -> #5 mark:node-3, apply leaves node-3 alone until its maintenance is done
