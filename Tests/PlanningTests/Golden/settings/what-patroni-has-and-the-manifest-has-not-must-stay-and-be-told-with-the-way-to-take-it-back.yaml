# A parameter was deleted from the manifest, stayed in Patroni, and the plan said "No changes".
seen:
  configuration:
    synchronous_mode: true
    slots: { cdc: { type: physical } }
    postgresql:
      use_slots: true
      parameters:
        { max_connections: 500, work_mem: 64MB, archive_timeout: 60s, wal_level: hot_standby }
plan: |
  note: configuration: Patroni has settings that the manifest does not, and keeps them: postgresql.parameters.archive_timeout = "60s", postgresql.parameters.work_mem = "64MB", synchronous_mode = true. To take one back, set it to null under postgres.configuration
  note: the replication slot cdc: the manifest does not have it, and every member keeps WAL for it. To drop it, set postgres.configuration.slots.cdc to null
