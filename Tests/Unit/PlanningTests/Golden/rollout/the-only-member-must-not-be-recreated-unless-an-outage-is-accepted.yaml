applied: { postgres: { replicas: 0, members: null } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [recreate]
plan: |
  [] -> #1 recreate:postgres-1, outage, hazard outage, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
details: |
  recreate:postgres-1
    does container recreate node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if cluster_settled
    if nothing_under_way node=node-1 service=postgres-1
    if keeps_data node=node-1 service=postgres-1
    if loses_only known=[] member=postgres-1
    until leads member=postgres-1
