# A pipeline started the database on a server that somebody was about to switch off.
from: bases/node-3-is-in-maintenance
plan: nothing
concerns: |
  exit 0
  warning maintenance node-3: node-3 has been in maintenance since 1970-01-01T02:30:00Z, so plans skip it. To do: when the maintenance is finished, run: matriarch maintain … node-3 --done
---
only: [every replica]
verify: |
  broken: every replica is streaming: node-3 has been in maintenance since 1970-01-01T02:30:00Z, so plans skip it. To do: when the maintenance is finished, run: matriarch maintain … node-3 --done
---
# A restart of all would start what is stopped there.
command: restart haproxy
plan: |
  refused: node-3 is in maintenance. End the maintenance first: matriarch maintain … node-3 --done
---
command: restart postgres
plan: |
  refused: node-3 is in maintenance. End the maintenance first: matriarch maintain … node-3 --done
---
command: restart etcd-3
plan: |
  refused: node-3 is in maintenance. End the maintenance first: matriarch maintain … node-3 --done
---
# Whoever ended it for a fault elsewhere started Postgres under somebody's hands.
seen: { postgres-2: { replicationState: null } }
command: apply
only: [every replica]
verify: |
  broken: every replica is streaming: postgres-2 is running but not streaming; node-3 has been in maintenance since 1970-01-01T02:30:00Z, so plans skip it. To do: check the log: matriarch logs postgres-2 --errors
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
plan: |
  [] -> #1 write:node-1, compose.yaml (differs) → as declared
  [] -> #2 pull:node-1:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-1
  [] -> #3 write:node-2, compose.yaml (differs) → as declared
  [] -> #4 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p3, ghcr.io/zalando/spilo-17:4.0-p3 is not on node-2
  [1,2,3,4] -> #5 check-image:ghcr.io/zalando/spilo-17:4.0-p3, the image must be able to run this cluster
  [5] -> #6 recreate:postgres-2, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; it is running but not streaming
  blocked: [server-in-maintenance] postgres-1: node-3 is in maintenance; expected every server to be reachable before a healthy member is taken down. To do: First end the maintenance: matriarch maintain … node-3 --done.
