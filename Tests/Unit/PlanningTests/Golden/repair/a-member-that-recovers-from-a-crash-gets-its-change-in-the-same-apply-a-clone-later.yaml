# A new image was rolled out, Postgres did not start with it, and the third apply wiped good data. The lab: the
# leader's server lost power in an update, which took two applies more.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-3: { state: stopped, replicationState: null, container: { work: recovery } }
only: ["recreate:postgres-3"]
details: |
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if not_leading member=postgres-3
    if cluster_settled
    if broken_or_others_streaming member=postgres-3: underWay("postgres-3 is stopped", attempt: nil)
    if nothing_under_way node=node-3 service=postgres-3: underWay("postgres-3: PostgreSQL is running crash recovery", attempt: nil)
    if keeps_data node=node-3 service=postgres-3
    until streaming member=postgres-3
---
seen: { postgres-3: { container: { work: rewind } } }
only: ["recreate:postgres-3"]
details: |
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if not_leading member=postgres-3
    if cluster_settled
    if broken_or_others_streaming member=postgres-3: underWay("postgres-3 is stopped", attempt: nil)
    if nothing_under_way node=node-3 service=postgres-3: underWay("postgres-3: its data is being rewound to match the leader", attempt: nil)
    if keeps_data node=node-3 service=postgres-3
    until streaming member=postgres-3
---
seen: { postgres-3: { container: { work: clone } } }
only: ["recreate:postgres-3"]
plan: nothing
