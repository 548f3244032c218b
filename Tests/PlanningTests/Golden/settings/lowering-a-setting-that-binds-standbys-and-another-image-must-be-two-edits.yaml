# Every member was restarted twice, with two write pauses.
manifest:
  postgres:
    image: ghcr.io/zalando/spilo-17:4.0-p3
    configuration: { postgresql: { parameters: { max_connections: 50 } } }
only: [blocked]
plan: |
  blocked: [parameter-decrease-mixed] configuration: configuration.postgresql.parameters.max_connections 100 → 50 together with changes that recreate postgres-1, postgres-2, postgres-3; expected the decreases in a separate apply. A replica stops if the leader has a higher value, so the leader must restart first for a decrease, but last for any other change. To do: Apply in two steps: first the decreases, then the other changes.
