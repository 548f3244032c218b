# Made from docker-compose.prod.yml, or from another directory: no file told of it, and what Matriarch did not make
# was recreated and removed unaccepted.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-3
  [1,2,3,4,5,6] -> #7 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [7] -> #8 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [8] -> #9 check-databases, the rollout continues only if the new image serves every database
  [9] -> #10 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [10] -> #11 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [11] -> #12 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [12] -> #13 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
---
# Every step that touches them comes after it.
seen:
  node-2: { files: { compose.yaml: null } }
  etcd-2 postgres-2 haproxy@node-2: { container: { managedBy: null } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-1
  [] -> #3 write:node-2, hazard adopt, compose.yaml (not there) → written; etcd-2 was not created by Matriarch; haproxy was not created by Matriarch; postgres-2 was not created by Matriarch
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-2
  [] -> #5 write:node-3, compose.yaml (differs) → as declared
  [] -> #6 pull:node-3:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-3
  [1,2,3,4,5,6] -> #7 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [7] -> #8 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [8] -> #9 check-databases, the rollout continues only if the new image serves every database
  [9] -> #10 recreate:postgres-3, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  [10] -> #11 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [11] -> #12 switchover:postgres-2, writePause, postgres-1 is the leader and must be recreated
  [12] -> #13 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3
  note: [container-adopted] etcd-2 on node-2 was made by hand and matches
  note: [container-adopted] haproxy on node-2 was made by hand and matches
