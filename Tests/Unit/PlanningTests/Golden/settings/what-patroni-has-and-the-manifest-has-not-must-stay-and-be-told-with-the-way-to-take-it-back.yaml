# A parameter was deleted from the manifest, stayed in Patroni, and the plan said "No changes".
seen:
  configuration:
    failsafe_mode: true
    slots: { cdc: { type: physical } }
    postgresql:
      use_slots: true
      parameters:
        { max_connections: 500, work_mem: 64MB, archive_timeout: 60s, wal_level: hot_standby }
plan: |
  note: [not-in-manifest] configuration: Patroni keeps these settings, which the manifest does not declare: failsafe_mode = true, postgresql.parameters.archive_timeout = "60s", postgresql.parameters.work_mem = "64MB". To remove a setting, set it to null under postgres.configuration
  note: [not-in-manifest] the replication slot cdc: the slot is not in the manifest, but every member retains WAL for it. To drop the slot, set postgres.configuration.slots.cdc to null
  note: [shared-memory-too-small] with a work_mem of 64 MiB, a parallel hash join can fail, because a member has only 256 MiB of shared memory: set sharedMemory: 512MiB under postgres.resources, which recreates the members, or set work_mem: 40MB, which needs no restart
