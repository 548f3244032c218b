applied: nothing
seen: { node-2: { volumes: [postgres-2-data] } }
only: [bootstrap, blocked]
plan: |
  blocked: [unknown-volumes] node-2: the project has existing volumes: postgres-2-data; expected no volumes before a new cluster is created. To do: No container uses them. If they hold a cluster's data, start its containers and try again: Matriarch adopts it. If not, remove them (docker volume rm).
