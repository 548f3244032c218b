# The plan promised that transactions are not interrupted, and TimescaleDB's update ended all sessions.
seen:
  postgres-1:
    postgres:
      updatedAtPromotion:
        - { database: crm, name: timescaledb, old: 2.19.3, new: 2.19.3 }
        - { database: postgres, name: pg_cron, old: "1.6", new: "1.6" }
manifest: { postgres: { image: "ghcr.io/zalando/spilo-17:4.0-p3" } }
plan:
