# It reads through HAProxy, and nothing in the member's container shows it.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-2:
    postgres: { transaction: { seconds: 20, user: nightly, application: pg_dump } }
only: [note, "recreate:postgres-2"]
plan: |
  [] -> #1 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  note: [backup-in-progress] postgres-2: a dump by the role nightly is running, and this plan waits for it to finish
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled
    if not_leading member=postgres-2
    if others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2: underWay("postgres-2: a dump is in progress", attempt: nil)
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2
---
# S4: a Postgres that is too busy to answer may be dumped.
later: { postgres-2: { postgres: { isKnown: false, isBusy: true, transaction: null } } }
only: ["recreate:postgres-2"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled
    if not_leading member=postgres-2
    if others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2: wait("PostgreSQL on postgres-2 is too busy to report its activity")
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2: holds
---
# `docker exec` may fail for good: to wait for the step's limit says nothing then.
later: { postgres-2: { postgres: OCI runtime exec failed } }
only: ["recreate:postgres-2"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled
    if not_leading member=postgres-2
    if others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2: failing("the PostgreSQL activity on postgres-2 could not be checked: OCI runtime exec failed", patience: 120.0 seconds)
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2: holds
---
# One lost answer says nothing, but a container that hangs has to be mended.
later: { postgres-2: timed out }
only: ["recreate:postgres-2"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled
    if not_leading member=postgres-2
    if others_streaming member=postgres-2: mustLast("postgres-2 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2: mustLast("the PostgreSQL activity on postgres-2 could not be checked: OCI runtime exec failed", after: 15.0 seconds)
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2: wait("postgres-2 is not responding yet", detail: Optional("timed out"))
---
later: { postgres-2: { container: { work: backup } } }
only: ["recreate:postgres-2"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled
    if not_leading member=postgres-2
    if others_streaming member=postgres-2: mustLast("postgres-2 may recover by itself", after: 15.0 seconds)
    if nothing_under_way node=node-2 service=postgres-2: underWay("postgres-2: a backup is in progress", attempt: nil)
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2: wait("postgres-2 is not responding yet", detail: Optional("timed out"))
