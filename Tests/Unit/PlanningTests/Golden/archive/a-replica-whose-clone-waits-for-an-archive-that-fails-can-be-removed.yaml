manifest: { postgres: { replicas: 1, members: { postgres-3: null } } }
seen:
  postgres-3: { state: creating replica, replicationState: null }
  postgres-1: { postgres: { stuckCopies: 1, archiving: { file: AB } } }
only: ["remove:postgres-3"]
details: |
  remove:postgres-3
    does container remove container_id=id-postgres-3 node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if healthy_copy member=postgres-3
    if not_leading member=postgres-3
    if cluster_settled
    if broken_or_others_streaming member=postgres-3
    if keeps_data node=node-3 service=postgres-3
    until member_forgotten member=postgres-3
