# Prometheus alert rules for the targets of the manifest's monitoring block. They work while no Matriarch runs.
# docs/operate/metrics.md explains the setup and each alert.
groups:
  - name: matriarch-database
    interval: 15s
    rules:
      - alert: NoLeader
        expr: >-
          max by (cluster) ({__name__=~"patroni_primary|patroni_standby_leader", component="patroni"}) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Cluster {{ $labels.cluster }} has no leader'
          description: Writes are failing. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: NoRouteToLeader
        expr: >-
          (haproxy_backend_active_servers{component="haproxy", proxy="pg_write"} == 0
          unless haproxy_backend_backup_servers > 0)
          and on (cluster) max by (cluster) ({__name__=~"patroni_primary|patroni_standby_leader"}) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'HAProxy on {{ $labels.node }} of {{ $labels.cluster }} cannot reach the leader'
          description: Writes through this server are failing. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: TargetDown
        expr: >-
          up{component=~"postgres|pooler|host|patroni|haproxy|etcd"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.component }} on {{ $labels.node }} of {{ $labels.cluster }} cannot be scraped'
          description: The program or its server is down, so its other alerts cannot fire. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: ClusterUnreachable
        expr: >-
          max by (cluster) (up{component="patroni"}) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'No member of cluster {{ $labels.cluster }} can be scraped'
          description: The cluster is down, or Prometheus cannot reach it. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: PostgresRefusesLogins
        expr: >-
          pg_up{component="postgres"} == 0 and on (cluster, member) patroni_primary == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'The exporter cannot log in to {{ $labels.member }}, the leader of {{ $labels.cluster }}'
          description: PostgreSQL is down or has no free connection slot. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: PostgresRefusesLogins
        expr: >-
          pg_up{component="postgres"} == 0 unless on (cluster, member) patroni_primary == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The exporter cannot log in to the replica {{ $labels.member }} of {{ $labels.cluster }}'
          description: PostgreSQL is down, full, or still copying its data. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: PoolerRefusesLogins
        expr: >-
          pgbouncer_up{component="pooler"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'The exporter cannot log in to the pooler on {{ $labels.node }} of {{ $labels.cluster }}'
          description: PgBouncer is down or has no connection left to look up passwords, so new clients fail too. Run `matriarch top`, then `matriarch status`.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: ReplicaNotStreaming
        expr: >-
          patroni_replica{component="patroni"} == 1 and patroni_postgres_streaming == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.member }} of {{ $labels.cluster }} is not streaming'
          description: The cluster has one copy less. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: PatroniPaused
        expr: >-
          max by (cluster) (patroni_is_paused{component="patroni"}) == 1
        for: 30m
        labels: { severity: critical }
        annotations:
          summary: 'Patroni is paused in cluster {{ $labels.cluster }}'
          description: There is no automatic failover. Run `matriarch resume` if the pause has served its purpose.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: EtcdWithoutLeader
        expr: >-
          etcd_server_has_leader{component="etcd"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.member }} of {{ $labels.cluster }} sees no etcd leader'
          description: Without etcd, Patroni cannot keep a leader. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: LockQueue
        expr: >-
          sum by (cluster, member) (pg_stat_activity_count{component="postgres", wait_event_type="Lock", wait_event!~"advisory|virtualxid"}) >= 2
          and (max by (cluster, member) (pg_stat_activity_max_tx_duration{component="postgres", wait_event_type="Lock", wait_event!~"advisory|virtualxid"}) > 5
          or sum by (cluster, member) (pg_stat_activity_count{wait_event="relation"}) >= 5)
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: 'Sessions are queueing for a lock on {{ $labels.member }} of {{ $labels.cluster }}'
          description: Run `matriarch top` to see the blocker, and the command that ends it.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: LongLockWait
        expr: >-
          max by (cluster, member) (pg_stat_activity_max_tx_duration{component="postgres", wait_event_type="Lock", wait_event!~"advisory|virtualxid"}) > 60
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'A session has waited for a lock for over a minute on {{ $labels.member }} of {{ $labels.cluster }}'
          description: Run `matriarch top` to see the blocker, and the command that ends it.
          runbook_url: 'docs/operate/metrics.md#alerts'
      # 1 MiB if the replay is 30 s behind, and else 256 MiB: one that receives WAL too slowly reports no delay.
      - alert: ReplicationLag
        expr: >-
          max by (cluster, member) (label_replace(pg_stat_replication_pg_wal_lsn_diff{component="postgres"}, "member", "$1", "application_name", "(.*)"))
          > on (cluster, member)
          (max by (cluster, member) (patroni_xlog_replayed_location < patroni_xlog_received_location offset 30s) * 0 + 2 ^ 20 or max by (cluster, member) (pg_up) * 0 + 2 ^ 28)
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.member }} of {{ $labels.cluster }} is {{ $value | humanize1024 }}B behind'
          description: Run `matriarch top` to see what holds back its WAL replay.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: ConnectionsNearLimit
        expr: >-
          sum by (cluster, member) (pg_stat_database_numbackends{component="postgres"})
          / max by (cluster, member) (pg_settings_max_connections) > 0.9
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.member }} of {{ $labels.cluster }} uses {{ $value | humanizePercentage }} of its connection slots'
          description: Run `matriarch top` to see what the sessions are waiting for.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: PoolFull
        expr: >-
          sum by (cluster, node, route, database) (pgbouncer_pools_client_waiting_connections{component="pooler"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'Clients of {{ $labels.database }} are waiting in the pooler on {{ $labels.node }} of {{ $labels.cluster }}'
          description: Run `matriarch top` to see what keeps the server connections busy.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: PoolStalled
        expr: >-
          max by (cluster, node, route, database) (pgbouncer_pools_client_maxwait_seconds{component="pooler"}) > 15
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: 'Clients of {{ $labels.database }} get no connection from the pooler on {{ $labels.node }} of {{ $labels.cluster }}'
          description: Run `matriarch top` to see what keeps the server connections busy.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: DiskForecast
        expr: >-
          predict_linear(node_filesystem_avail_bytes{component="host"}[6h], 24 * 3600) < 0
          and node_filesystem_avail_bytes{component="host"} / node_filesystem_size_bytes{component="host"} < 0.4
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: 'The disk {{ $labels.mountpoint }} on {{ $labels.node }} of {{ $labels.cluster }} will be full within a day'
          description: Enlarge the disk, or run `matriarch status` to see whether WAL is being retained.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: DiskForecast
        expr: >-
          predict_linear(node_filesystem_avail_bytes{component="host"}[5m], 1800) < 0
          or node_filesystem_avail_bytes{component="host"} / node_filesystem_size_bytes{component="host"} < 0.05
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'The disk {{ $labels.mountpoint }} on {{ $labels.node }} of {{ $labels.cluster }} is full, or will be within half an hour'
          description: Run `matriarch top` to see what is writing, and whether a replication slot retains WAL.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: Wraparound
        expr: >-
          max by (cluster, datname) ({__name__=~"pg_database_wraparound_age_dat.*", component="postgres"}) > 1.2e9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'The database {{ $labels.datname }} of {{ $labels.cluster }} has used over half of its transaction IDs'
          description: Run `matriarch status` to see what holds back VACUUM.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: Wraparound
        expr: >-
          max by (cluster, datname) ({__name__=~"pg_database_wraparound_age_dat.*", component="postgres"}) > 1.65e9
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: 'The database {{ $labels.datname }} of {{ $labels.cluster }} is running out of transaction IDs'
          description: PostgreSQL refuses writes when they run out. Run `matriarch status` to see what holds back VACUUM.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: FrequentCheckpoints
        expr: >-
          (increase(pg_stat_checkpointer_num_requested_total{component="postgres"}[10m]) > 10
          or increase(pg_stat_bgwriter_checkpoints_req_total{component="postgres"}[10m]) > 10)
          and on (cluster, member) patroni_primary == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.member }} of {{ $labels.cluster }} forces a checkpoint more than once a minute'
          description: Each checkpoint causes extra I/O and WAL. Raise max_wal_size in the manifest.
          runbook_url: 'docs/operate/metrics.md#alerts'
      - alert: ArchivingFails
        expr: >-
          increase(pg_stat_archiver_failed_count{component="postgres"}[3m]) > 0
          and increase(pg_stat_archiver_archived_count[3m]) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.member }} of {{ $labels.cluster }} cannot archive WAL'
          description: Recent commits have no backup, and WAL is filling the disk. Run `matriarch status` for the cause.
          runbook_url: 'docs/operate/metrics.md#alerts'
