# One restart of the leader first, for both, would have stopped every standby.
manifest:
  postgres:
    configuration:
      postgresql: { parameters: { max_connections: 50, max_worker_processes: 16 } }
only: [blocked]
plan: |
  blocked: [parameter-decrease-mixed] configuration: configuration.postgresql.parameters.max_connections 100 → 50 would be applied together with configuration.postgresql.parameters.max_worker_processes (not set) → 16; expected decreases to be applied separately, because the leader must restart first for a decrease but last for any other change. To do: Apply in two steps: first the decreases, then the other changes. A replica stops if its value is lower than the leader's.
