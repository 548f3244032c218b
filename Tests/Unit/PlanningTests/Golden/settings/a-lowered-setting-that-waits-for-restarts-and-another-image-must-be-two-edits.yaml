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
  blocked: [parameter-decrease-mixed] configuration: max_connections 100 → 50 (pending a restart of postgres-1) would be applied together with changes that recreate postgres-1, postgres-2, postgres-3; expected decreases to be applied separately, because the leader must restart first for a decrease but last for any other change. To do: Apply in two steps: first the decreases, then the other changes. A replica stops if its value is lower than the leader's.
