applied: nothing
seen: { node-2: { volumes: [postgres-2-data] } }
only: [bootstrap, blocked]
plan: |
  blocked: [unknown-volumes] node-2: the project has existing volumes: postgres-2-data; expected no volumes before a new cluster is created. To do: If these volumes hold a cluster's data, start that cluster's containers and try again, so that Matriarch adopts it. Otherwise, remove the unused volumes (docker volume rm).
