manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-3:
    container: { work: backup }
    postgres: { copy: { began: 1, seconds: 600, done: 40GiB, total: 120GiB } }
only: [note, "recreate:postgres-3"]
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  note: [backup-in-progress] postgres-3: a backup is running (30 % of 120 GiB, about 20 min left), and this plan waits for it to finish
details: |
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3
    if nothing_under_way node=node-3 service=postgres-3: underWay("postgres-3: a backup is in progress", attempt: nil)
    if keeps_data node=node-3 service=postgres-3
    until streaming member=postgres-3
