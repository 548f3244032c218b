manifest:
  postgres: { configuration: { postgresql: { parameters: { max_connections: 200 } } } }
  rollout: { preferredLeader: postgres-3 }
only: [switchover]
plan: |
  [] -> #1 switchover:postgres-3, writePause, postgres-1 is the leader and needs a restart; configuration.postgresql.parameters.max_connections 100 → 200
