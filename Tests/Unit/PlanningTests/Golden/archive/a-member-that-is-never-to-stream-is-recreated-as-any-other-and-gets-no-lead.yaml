manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-3:
    { replicationState: in archive recovery, patroniVersion: "4.0.7", tags: { nostream: true } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-3
  [1,2,3,4,5,6] -> #7 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [7] -> #8 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [8] -> #9 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [9] -> #10 check-databases, the rollout continues only if the new image serves every database
  [10] -> #11 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [11] -> #12 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [12] -> #13 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
# The only other member cannot take over.
manifest: { postgres: { replicas: 1, members: { postgres-2: null } } }
seen: { postgres-2: removed }
only: [blocked]
plan: |
  blocked: [no-switchover-candidate] postgres-1: this member is the leader, and no other member can be promoted (postgres-3 is excluded from promotion by tags); expected a healthy replica that is eligible for promotion. To do: Repair or add a replica, then try again.
---
# Declared so, and preferred.
applied:
  postgres: { members: { postgres-3: { tags: { nostream: true } } } }
seen:
  postgres-3:
    { replicationState: in archive recovery, patroniVersion: "4.0.7", tags: { nostream: true } }
only: [switchover]
plan: nothing
