manifest:
  postgres: { members: { postgres-1: { ports: { postgres: 6432, patroni: 9008 } } } }
seen: { node-1: no answer }
only: [reload]
plan: nothing
