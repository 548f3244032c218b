applied: { postgres: { replicas: 0, members: { postgres-2: null, postgres-3: null } } }
manifest:
  postgres:
    members: { postgres-1: null, postgres-2: { node: node-2, ports: { postgres: 6432, patroni: 9008 } } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 write:node-2, compose.yaml (differs) → as declared; env/postgres-2.env (not there) → written; fence/run (not there) → written
  [] -> #3 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p2, ghcr.io/zalando/spilo-17:4.0-p2 is not on node-2
  [1,2,3] -> #4 add:postgres-2, postgres-2 does not exist
  [4] -> #5 reload:haproxy@node-1, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-2; postgres-1 is still at 10.0.0.11:5432
  [4] -> #6 reload:haproxy@node-2, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-2; postgres-1 is still at 10.0.0.11:5432
  [4] -> #7 reload:haproxy@node-3, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-2; postgres-1 is still at 10.0.0.11:5432
  [5,6,7] -> #8 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [8] -> #9 switchover:postgres-2, writePause, postgres-1 is the leader and will be removed
  [9] -> #10 reload:haproxy@node-1:2, the members' connection details have changed
  [9] -> #11 reload:haproxy@node-2:2, the members' connection details have changed
  [9] -> #12 reload:haproxy@node-3:2, the members' connection details have changed
  [10,11,12] -> #13 remove:postgres-1, replicaRestart, hazard single-copy, no longer in the manifest
  [13] -> #14 remove-files:node-1, no longer in the manifest
  impact: reduced protection: the data, or its newest commits, will have only one copy
---
# Also where HAProxy gets another image itself.
manifest: { haproxy: { image: "haproxy:3.1" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:haproxy:3.1, haproxy:3.1 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared; env/postgres-2.env (not there) → written; fence/run (not there) → written
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p2, ghcr.io/zalando/spilo-17:4.0-p2 is not on node-2
  [] -> #5 pull:node-2:haproxy:3.1, haproxy:3.1 is not on node-2
  [] -> #6 write:node-3, compose.yaml (differs) → as declared
  [] -> #7 pull:node-3:haproxy:3.1, haproxy:3.1 is not on node-3
  [1,2,3,4,5,6,7] -> #8 add:postgres-2, postgres-2 does not exist
  [8] -> #9 reload:haproxy@node-1, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-2; postgres-1 is still at 10.0.0.11:5432
  [8] -> #10 reload:haproxy@node-2, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-2; postgres-1 is still at 10.0.0.11:5432
  [8] -> #11 reload:haproxy@node-3, haproxy/haproxy.cfg (differs) → as declared; haproxy.cfg adds postgres-2; postgres-1 is still at 10.0.0.11:5432
  [9,10,11] -> #12 checkpoint:postgres-1, a checkpoint on postgres-1 shortens the switchover
  [12] -> #13 switchover:postgres-2, writePause, postgres-1 is the leader and will be removed
  [13] -> #14 reload:haproxy@node-1:2, the members' connection details have changed
  [13] -> #15 reload:haproxy@node-2:2, the members' connection details have changed
  [13] -> #16 reload:haproxy@node-3:2, the members' connection details have changed
  [14,15,16] -> #17 remove:postgres-1, replicaRestart, hazard single-copy, no longer in the manifest
  [17] -> #18 recreate:haproxy@node-1, writePause, image haproxy:3.0 → haproxy:3.1
  [18] -> #19 recreate:haproxy@node-2, writePause, image haproxy:3.0 → haproxy:3.1
  [19] -> #20 recreate:haproxy@node-3, writePause, image haproxy:3.0 → haproxy:3.1
  [17] -> #21 remove-files:node-1, no longer in the manifest
  impact: reduced protection: the data, or its newest commits, will have only one copy
---
manifest: { haproxy: { ports: { write: 6000 } } }
only: [blocked]
plan: |
  blocked: [proxy-would-lose-leader] haproxy on node-1: this service cannot reach the next leader, postgres-2, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
  blocked: [proxy-would-lose-leader] haproxy on node-2: this service cannot reach the next leader, postgres-2, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
  blocked: [proxy-would-lose-leader] haproxy on node-3: this service cannot reach the next leader, postgres-2, at its new address until the service is recreated, which happens last because its ports or mounts change; expected the leader to stay reachable for clients. To do: Apply in two steps: first without the new ports and mounts of haproxy, then with them.
