# An apply was cut off after the patch: the image alone recreated every member, with a switchover, and each restarted
# once more.
seen:
  postgres-1 postgres-2 postgres-3:
    { pendingRestart: true, pendingParameters: { max_connections: { old: "100", new: "50" } } }
only: [blocked]
plan: nothing
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [blocked]
plan: |
  blocked: [parameter-decrease-mixed] configuration: max_connections 100 → 50, which waits for postgres-1 to restart, together with changes that recreate postgres-1, postgres-2, postgres-3; expected the decreases in a separate apply. A replica stops if the leader has a higher value, so the leader must restart first for a decrease, but last for any other change. To do: Apply in two steps: first the decreases, then the other changes.
