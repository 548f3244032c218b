applied: { postgres: { configuration: { synchronous_mode: true } } }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
seen:
  postgres-2: { tags: { nosync: true } }
  postgres-3: { role: syncStandby }
only: [switchover]
plan: |
  [] -> #1 switchover:postgres-3, writePause, postgres-1 is the leader and must be recreated
