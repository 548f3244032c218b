# A second, empty cluster began beside the one that ran, on the plan's own advice.
from: bases/a-patroni-cluster-runs-on-node-1
only: [bootstrap, blocked]
plan: |
  blocked: [existing-cluster] shop-prod: a Patroni cluster is already running on these servers: store-db-1 on node-1; expected the manifest to match the existing cluster. To do: To manage this cluster, set name: shop-prod, and project: { name: store, directory: /srv/store } in the manifest. To create a new, empty cluster alongside it, set project: { name: crm } and use free ports.
concerns: |
  exit 1
---
# Who names the project means another one.
manifest: { project: { name: crm } }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
---
# But not one of the same name.
manifest: { name: shop-prod }
only: [bootstrap, blocked]
plan: |
  blocked: [existing-cluster] shop-prod: a Patroni cluster is already running on these servers: store-db-1 on node-1; expected the manifest to match the existing cluster. To do: To manage this cluster, set project: { name: store, directory: /srv/store } in the manifest. To create a new cluster alongside it, choose a different name.
---
# Somebody had stopped it for an hour.
from: bases/a-patroni-cluster-runs-on-node-1
seen: { node-1: { neighbours: { store-db-1: { isStopped: true, scope: null, ports: [] } } } }
only: [bootstrap, blocked]
plan: |
  blocked: [existing-cluster] store: a stopped Patroni cluster already exists on these servers: store-db-1 on node-1; expected the manifest to match the existing cluster. To do: To manage this cluster, set project: { name: store, directory: /srv/store } in the manifest. To create a new, empty cluster alongside it, set project: { name: crm } and use free ports.
---
manifest: { project: { name: crm } }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
