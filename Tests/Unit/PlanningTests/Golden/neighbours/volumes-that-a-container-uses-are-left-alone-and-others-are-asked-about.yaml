applied: nothing
seen:
  node-2: { volumes: [pages] }
  web@node-2:
    container:
      mounts: [{ source: { volume: pages }, target: /srv, isReadOnly: false }]
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, the cluster does not exist yet
---
seen: { node-2: { volumes: [pages, old] } }
only: [bootstrap, blocked]
plan: |
  blocked: [unknown-volumes] node-2: the project has existing volumes: old; expected no volumes before a new cluster is created. To do: If these volumes hold a cluster's data, start that cluster's containers and try again, so that Matriarch adopts it. Otherwise, remove the unused volumes (docker volume rm).
