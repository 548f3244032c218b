# Seed 3066512: a first start was cut short, and the manifest then wants one etcd member.
manifest: { etcd: { members: { etcd-2: null, etcd-3: null } } }
seen: { postgres-1 postgres-2 postgres-3: lost }
only: [bootstrap, blocked]
plan: |
  [] -> #1 bootstrap:postgres-1, hazard data-loss, a cluster existed here, but all of its data is missing
---
# Without its container nothing tells whose it is.
seen: { etcd-3: removed }
only: [bootstrap, blocked]
plan: |
  blocked: [unknown-volumes] node-3: the project has existing volumes: etcd-3; expected no volumes before a new cluster is created. To do: If these volumes hold a cluster's data, start that cluster's containers and try again, so that Matriarch adopts it. Otherwise, remove the unused volumes (docker volume rm).
