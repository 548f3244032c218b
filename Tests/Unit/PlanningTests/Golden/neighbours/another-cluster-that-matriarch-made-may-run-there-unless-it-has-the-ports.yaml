from: bases/a-patroni-cluster-runs-on-node-1
seen: { node-1: { neighbours: { store-db-1: { scope: null, managedBy: shop-prod } } } }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
---
seen:
  node-1:
    neighbours:
      store-haproxy-1:
        project: store
        managedBy: shop-prod
        isPatroni: false
        ports: [{ host: 5000, container: 5000, transport: tcp }]
only: [bootstrap, blocked]
plan: |
  blocked: [existing-cluster] shop-prod: a Patroni cluster is already running on these servers: store-db-1 on node-1; expected the manifest to match the existing cluster. To do: To manage this cluster, set name: shop-prod, and project: { name: store, directory: /srv/store } in the manifest. To create a new, empty cluster alongside it, set project: { name: crm } and use free ports.
