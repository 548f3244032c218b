# Every apply waited for a leader that could not be, and ended with 4.
from: bases/the-first-apply-was-cut-short
only: [postgres]
plan: |
  [] -> #1 recreate:postgres-1, replicaRestart, image ghcr.io/zalando/spilo-17:4.0-p2 → ghcr.io/zalando/spilo-17:4.0-p3; its container keeps restarting (0 times)
  [1] -> #2 add:postgres-2, postgres-2 does not exist
  [1] -> #3 add:postgres-3, postgres-3 does not exist
---
only: ["recreate:postgres-1"]
details: |
  recreate:postgres-1
    does container recreate node=node-1 role=postgres service=postgres-1
    if container_is container_id=id-postgres-1 node=node-1 service=postgres-1
    if container_down node=node-1 service=postgres-1
    if can_be_spared member=postgres-1: mustLast("there is no leader; waiting for an election", after: 20.0 seconds)
    if nothing_under_way node=node-1 service=postgres-1
    if keeps_data node=node-1 service=postgres-1
    until member_healthy member=postgres-1
