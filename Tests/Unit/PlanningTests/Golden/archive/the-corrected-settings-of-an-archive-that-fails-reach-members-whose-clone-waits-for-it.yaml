# The clone waited for the archive, the archive for the corrected manifest, and that for the clone.
applied: { postgres: { environment: { AWS_REGION: eu-south } } }
seen:
  postgres-2 postgres-3:
    { state: creating replica, replicationState: null, container: { work: clone } }
  postgres-1:
    container: { work: backup }
    postgres:
      stuckCopies: 2
      archiving: { file: "000000010000000000000001", reason: "ERROR: no such region" }
plan: |
  note: [member-left-alone] postgres-2 is skipped in this plan: it is being cloned, and its clone is waiting for WAL archiving on postgres-1, which is failing: ERROR: no such region
  note: [member-left-alone] postgres-3 is skipped in this plan: it is being cloned, and its clone is waiting for WAL archiving on postgres-1, which is failing: ERROR: no such region
  alarm: postgres-2 is being cloned, and its clone is waiting for WAL archiving on postgres-1, which is failing: ERROR: no such region
  alarm: postgres-3 is being cloned, and its clone is waiting for WAL archiving on postgres-1, which is failing: ERROR: no such region
  alarm: postgres-1 has not archived any WAL since it was created, and the file 000000010000000000000001 is still pending: ERROR: no such region
---
manifest: { postgres: { environment: { AWS_REGION: eu-south-1 } } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  [1,2,3] -> #4 recreate:postgres-2, replicaRestart, environment.AWS_REGION eu-south → eu-south-1; it is being cloned, and its clone is waiting for WAL archiving on postgres-1, which is failing: ERROR: no such region
  [4] -> #5 recreate:postgres-3, replicaRestart, environment.AWS_REGION eu-south → eu-south-1; it is being cloned, and its clone is waiting for WAL archiving on postgres-1, which is failing: ERROR: no such region
  [5] -> #6 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [6] -> #7 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [7] -> #8 recreate:postgres-1, replicaRestart, environment.AWS_REGION eu-south → eu-south-1
  impact: unknown impact: Matriarch cannot assess the change to postgres.environment.AWS_REGION
  alarm: postgres-1 has not archived any WAL since it was created, and the file 000000010000000000000001 is still pending: ERROR: no such region
---
only: ["recreate:"]
details: |
  recreate:postgres-2
    does container recreate node=node-2 role=postgres service=postgres-2
    if container_is container_id=id-postgres-2 node=node-2 service=postgres-2
    if not_leading member=postgres-2
    if cluster_settled
    if broken_or_others_streaming member=postgres-2
    if nothing_under_way node=node-2 service=postgres-2
    if keeps_data node=node-2 service=postgres-2
    until streaming member=postgres-2
  recreate:postgres-3
    does container recreate node=node-3 role=postgres service=postgres-3
    if container_is container_id=id-postgres-3 node=node-3 service=postgres-3
    if not_leading member=postgres-3
    if cluster_settled
    if broken_or_others_streaming member=postgres-3
    if nothing_under_way node=node-3 service=postgres-3
    if keeps_data node=node-3 service=postgres-3
    until streaming member=postgres-3
  recreate:postgres-1
    does container recreate node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if cluster_settled
    if not_leading member=postgres-1: refused("postgres-1 is the leader")
    if others_streaming member=postgres-1: wait("postgres-2 is being cloned, and its clone is waiting for WAL archiving on postgres-1, which is failing: ERROR: no such region; postgres-3 is being cloned, and its clone is waiting for WAL archiving on postgres-1, which is failing: ERROR: no such region")
    if nothing_under_way node=node-1 service=postgres-1
    if keeps_data node=node-1 service=postgres-1
    until streaming member=postgres-1
---
# A copy that is under way is not cut short.
seen: { postgres-1: { postgres: { copies: 1, stuckCopies: 1, archiving: null } } }
only: [recreate]
plan: |
  [] -> #1 recreate:postgres-1, replicaRestart, environment.AWS_REGION eu-south → eu-south-1
