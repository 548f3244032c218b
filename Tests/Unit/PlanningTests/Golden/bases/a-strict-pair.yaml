# A leader and its only standby, without which it takes no writes.
applied:
  postgres:
    replicas: 1
    members: { postgres-3: null }
    configuration: { synchronous_mode: true, synchronous_mode_strict: true }
seen:
  configuration: { synchronous_mode: true, synchronous_mode_strict: true }
  postgres-2: { role: syncStandby }
