seen:
  postgres-2:
    postgres:
      isKnown: false
      transaction: { seconds: 11000, user: etl, application: nightly }
# Nobody is taken down.
plan: nothing
---
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [note, "postgres-2:"]
plan: |
  note: [sessions-terminated] postgres-2: a transaction by the role etl (nightly) has been open for 3 h, and this plan will abort it
