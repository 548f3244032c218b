manifest: { postgres: { configuration: { postgresql: { parameters: { wal_level: replica } } } } }
seen: { configuration: { postgresql: { parameters: { wal_level: hot_standby } } } }
plan: nothing
