# Every member was restarted twice, with two write pauses.
manifest:
  postgres:
    image: ghcr.io/zalando/spilo-17:4.0-p3
    configuration: { postgresql: { parameters: { max_connections: 50 } } }
only: [blocked]
plan: |
  blocked: [parameter-decrease-mixed] configuration: configuration.postgresql.parameters.max_connections 100 → 50 would be applied together with changes that recreate postgres-1, postgres-2, postgres-3; expected decreases to be applied separately, because the leader must restart first for a decrease but last for any other change. To do: Apply in two steps: first the decreases, then the other changes. A replica stops if its value is lower than the leader's.
