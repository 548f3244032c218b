# After `docker compose down`, an outage of the object storage kept the database down.
from: bases/with-backups
seen:
  postgres-1 postgres-2 postgres-3: removed
  data@postgres-1 data@postgres-2 data@postgres-3: 100
plan: |
  [] -> #1 check-image:ghcr.io/zalando/spilo-17:4.0-p2, the image must be able to run this cluster
  [1] -> #2 create:postgres-1, its container is gone, but its data still exists; it starts first, because it has the newest known data
  [2] -> #3 create:postgres-2, its container is gone, but its data still exists
  [2] -> #4 create:postgres-3, its container is gone, but its data still exists
  [3,4] -> #5 configure, configuration.postgresql.parameters.archive_mode (not set) → "on"; configuration.postgresql.parameters.archive_timeout (not set) → "30s"; configuration.postgresql.parameters.tcp_keepalives_count (not set) → 4; configuration.postgresql.parameters.tcp_keepalives_idle (not set) → 5; configuration.postgresql.parameters.tcp_keepalives_interval (not set) → 3; configuration.ttl (not set) → 30
  [5] -> #6 backup, there is no backup of the current data
  note: [plan-again] Patroni's configuration can only be read once the members are running. If a changed setting needs a restart, run plan and apply again afterwards
  alarm: writes are failing because no member reports being the leader
