# The lab: the leader's server had another host key, and an image bump recreated both replicas as broken, for want
# of a leader.
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p9" } }
seen:
  node-1: its host key has changed
  postgres-2 postgres-3: { replicationState: null, view: timed out }
plan: |
  [] -> #1 write:node-2, compose.yaml (differs) → as declared
  [] -> #2 pull:node-2:ghcr.io/zalando/spilo-17:4.0-p9, ghcr.io/zalando/spilo-17:4.0-p9 is not on node-2
  [] -> #3 write:node-3, compose.yaml (differs) → as declared
  [] -> #4 pull:node-3:ghcr.io/zalando/spilo-17:4.0-p9, ghcr.io/zalando/spilo-17:4.0-p9 is not on node-3
  note: [change-postponed] postgres-2 has to wait: it has no leader to stream from, and node-1 could not be checked. Changes to image are postponed until the member is healthy
  note: [change-postponed] postgres-3 has to wait: it has no leader to stream from, and node-1 could not be checked. Changes to image are postponed until the member is healthy
  alarm: node-1 could not be checked: its host key has changed
