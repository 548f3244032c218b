# promtool test rules database-alerts.test.yml
rule_files: [database-alerts.yml]
evaluation_interval: 15s
tests:
  # A lock queue pages within a minute.
  - interval: 15s
    input_series:
      - { series: 'pg_stat_activity_count{cluster="shop",component="postgres",member="postgres-1",wait_event_type="Lock",wait_event="relation"}', values: '_ 3x8' }
      - { series: 'pg_stat_activity_max_tx_duration{cluster="shop",component="postgres",member="postgres-1",wait_event_type="Lock",wait_event="relation"}', values: '_ 1+15x8' }
    promql_expr_test:
      - { eval_time: 45s, expr: 'count(ALERTS{alertstate="firing",alertname="LockQueue"})', exp_samples: [{ labels: '{}', value: 1 }] }
  # Brief waits for busy rows, and long waits for advisory locks, are normal.
  - interval: 15s
    input_series:
      - { series: 'pg_stat_activity_count{cluster="shop",component="postgres",member="postgres-1",wait_event_type="Lock",wait_event="transactionid"}', values: '20x40' }
      - { series: 'pg_stat_activity_max_tx_duration{cluster="shop",component="postgres",member="postgres-1",wait_event_type="Lock",wait_event="transactionid"}', values: '0.2x40' }
      - { series: 'pg_stat_activity_count{cluster="shop",component="postgres",member="postgres-1",wait_event_type="Lock",wait_event="advisory"}', values: '20x40' }
      - { series: 'pg_stat_activity_max_tx_duration{cluster="shop",component="postgres",member="postgres-1",wait_event_type="Lock",wait_event="advisory"}', values: '0+15x40' }
    promql_expr_test:
      - { eval_time: 5m, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [] }
  # A standby site has no primary, and routes writes to the other site's leader until that is lost.
  - interval: 15s
    input_series:
      - { series: 'patroni_primary{cluster="west",component="patroni",member="west-1"}', values: '0x20' }
      - { series: 'patroni_standby_leader{cluster="west",component="patroni",member="west-1"}', values: '1x20' }
      - { series: 'haproxy_backend_active_servers{cluster="west",component="haproxy",node="a",proxy="pg_write"}', values: '0x20' }
      - { series: 'haproxy_backend_backup_servers{cluster="west",component="haproxy",node="a",proxy="pg_write"}', values: '1x8 0x11' }
    promql_expr_test:
      - { eval_time: 2m, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [] }
      - { eval_time: 4m, expr: 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: [{ labels: '{alertname="NoRouteToLeader"}', value: 1 }] }
  # Without a leader.
  - interval: 15s
    input_series:
      - { series: 'patroni_primary{cluster="shop",component="patroni",member="postgres-2"}', values: '0x10' }
    promql_expr_test:
      - { eval_time: 45s, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [] }
      - { eval_time: 1m, expr: 'count(ALERTS{alertstate="firing",alertname="NoLeader"})', exp_samples: [{ labels: '{}', value: 1 }] }
  # A disk that loses 1% in five minutes.
  - interval: 1m
    input_series:
      - { series: 'node_filesystem_avail_bytes{cluster="shop",component="host",node="db-1",mountpoint="docker"}', values: '500-2x200' }
      - { series: 'node_filesystem_size_bytes{cluster="shop",component="host",node="db-1",mountpoint="docker"}', values: '1000x200' }
    promql_expr_test:
      - { eval_time: 20m, expr: 'count(ALERTS{alertstate="firing"})', exp_samples: [] }
      - { eval_time: 90m, expr: 'count(ALERTS{alertstate="firing",alertname="DiskForecast"})', exp_samples: [{ labels: '{}', value: 1 }] }
  # Archiving that keeps failing.
  - interval: 15s
    input_series:
      - { series: 'pg_stat_archiver_failed_count{cluster="shop",component="postgres",member="postgres-1"}', values: '0+1x40' }
      - { series: 'pg_stat_archiver_archived_count{cluster="shop",component="postgres",member="postgres-1"}', values: '7x40' }
    promql_expr_test:
      - { eval_time: 3m, expr: 'count(ALERTS{alertstate="firing",alertname="ArchivingFails"})', exp_samples: [{ labels: '{}', value: 1 }] }
  # Wraparound is a warning first.
  - interval: 15s
    input_series:
      - { series: 'pg_database_wraparound_age_datfrozenxid_seconds{cluster="shop",component="postgres",member="postgres-1",datname="shop"}', values: '1300000000x40' }
      - { series: 'pg_database_wraparound_age_datminmxid_seconds{cluster="shop",component="postgres",member="postgres-1",datname="shop"}', values: '5x40' }
    promql_expr_test:
      - { eval_time: 6m, expr: 'count(ALERTS{alertstate="firing",alertname="Wraparound"})', exp_samples: [{ labels: '{}', value: 1 }] }
  # A forced checkpoint every 30 seconds.
  - interval: 1m
    input_series:
      - { series: 'pg_stat_checkpointer_num_requested_total{cluster="shop",component="postgres",member="postgres-1"}', values: '0+2x30' }
      - { series: 'patroni_primary{cluster="shop",component="patroni",member="postgres-1"}', values: '1x30' }
    promql_expr_test:
      - { eval_time: 25m, expr: 'count(ALERTS{alertstate="firing",alertname="FrequentCheckpoints"})', exp_samples: [{ labels: '{}', value: 1 }] }
  # Nearly all connection slots.
  - interval: 15s
    input_series:
      - { series: 'pg_stat_database_numbackends{cluster="shop",component="postgres",member="postgres-1",datname="shop"}', values: '95x20' }
      - { series: 'pg_settings_max_connections{cluster="shop",component="postgres",member="postgres-1"}', values: '100x20' }
    promql_expr_test:
      - { eval_time: 3m, expr: 'count(ALERTS{alertstate="firing",alertname="ConnectionsNearLimit"})', exp_samples: [{ labels: '{}', value: 1 }] }
  # A replica that receives WAL too slowly, and one that is a few MiB behind a busy leader.
  - interval: 15s
    input_series:
      - { series: 'pg_stat_replication_pg_wal_lsn_diff{cluster="shop",component="postgres",member="postgres-1",application_name="postgres-2"}', values: '2000000000x10' }
      - { series: 'pg_stat_replication_pg_wal_lsn_diff{cluster="shop",component="postgres",member="postgres-1",application_name="postgres-3"}', values: '5000000x10' }
      - { series: 'pg_up{cluster="shop",component="postgres",member="postgres-2"}', values: '1x10' }
      - { series: 'pg_up{cluster="shop",component="postgres",member="postgres-3"}', values: '1x10' }
    promql_expr_test:
      - { eval_time: 2m, expr: 'count by (member) (ALERTS{alertstate="firing"})', exp_samples: [{ labels: '{member="postgres-2"}', value: 1 }] }
  # A replay that stands still, and one that keeps up during a long transaction.
  - interval: 15s
    input_series:
      - { series: 'pg_stat_replication_pg_wal_lsn_diff{cluster="shop",component="postgres",member="postgres-1",application_name="postgres-2"}', values: '5000000x10' }
      - { series: 'pg_stat_replication_pg_wal_lsn_diff{cluster="shop",component="postgres",member="postgres-1",application_name="postgres-3"}', values: '5000000x10' }
      - { series: 'patroni_xlog_received_location{cluster="shop",member="postgres-2"}', values: '9+10x10' }
      - { series: 'patroni_xlog_replayed_location{cluster="shop",member="postgres-2"}', values: '5x10' }
      - { series: 'patroni_xlog_received_location{cluster="shop",member="postgres-3"}', values: '9+10x10' }
      - { series: 'patroni_xlog_replayed_location{cluster="shop",member="postgres-3"}', values: '5+10x10' }
    promql_expr_test:
      - { eval_time: 2m, expr: 'count by (member) (ALERTS{alertstate="firing"})', exp_samples: [{ labels: '{member="postgres-2"}', value: 1 }] }
