applied: { postgres: { members: { postgres-2: { tags: { nofailover: true } } } } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
only: [switchover]
plan: |
  [] -> #1 switchover:postgres-3, writePause, postgres-1 is the leader and must be recreated
