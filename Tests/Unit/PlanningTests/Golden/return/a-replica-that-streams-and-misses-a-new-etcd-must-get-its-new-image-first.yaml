# Its change waited for it to be settled, which only the change could bring.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-3: { dcsLastSeen: 9000 }
  etcd-1 etcd-2 etcd-3: { container: { startedAt: 9100 } }
only: [recreate]
plan: |
  [] -> #1 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #2 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [] -> #3 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
only: ["recreate:postgres-3"]
details: |
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if out_of_touch member=postgres-3: mustLast("postgres-3 may reconnect to etcd by itself", after: 20.0 seconds)
    if broken_or_others_streaming member=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    if keeps_data node=node-3 service=postgres-3
    if keeps_newest_data member=postgres-3
    until streaming member=postgres-3
