applied: { postgres: { configuration: { synchronous_mode: true } } }
seen:
  postgres-1:
    replication: { postgres-2: { state: streaming, syncState: sync }, postgres-3: { state: streaming, syncState: async } }
  postgres-2: { isSyncStandby: true }
  postgres-3: { isSyncStandby: false }
  postgres-2 postgres-3: { view: { members: { postgres-2: { role: syncStandby }, postgres-3: { role: replica } } } }
