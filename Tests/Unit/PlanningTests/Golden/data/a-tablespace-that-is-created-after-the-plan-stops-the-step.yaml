manifest: { postgres: { environment: { TZ: UTC } } }
later:
  postgres-2: { container: { dataPlaces: { known: [{ kind: tablespace, name: cold, path: /cold }] } } }
  postgres-3: { container: { dataPlaces: { known: null, unreachable: timed out } } }
only: ["recreate:postgres-2", "recreate:postgres-3"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if cluster_settled
    if not_leading member=postgres-2
    if others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    if keeps_data node=node-2 service=postgres-2: refused("the container of postgres-2 on node-2 was left unchanged, because the tablespace cold in /cold is not in a volume. Run plan again")
    until streaming member=postgres-2: holds
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if cluster_settled
    if not_leading member=postgres-3
    if others_streaming member=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    if keeps_data node=node-3 service=postgres-3: failing("the container of postgres-3 on node-3 was left unchanged, because the locations of its data could not be read: timed out. Run plan again", patience: 60.0 seconds)
    until streaming member=postgres-3: holds
