/// What Patroni and Spilo do with settings by themselves.
enum PatroniSettings {
    /// Patroni's dynamic configuration where nothing is declared, and the parameters that it starts Postgres with (its
    /// `CMDLINE_OPTIONS`). A setting that is `null` has no such value. A parameter that is `null` nobody else may set.
    static let standard = read(
        """
        {"check_timeline": false, "failsafe_mode": false, "ignore_slots": null, "loop_wait": 10,
         "master_start_timeout": 300, "master_stop_timeout": 0, "max_timelines_history": 0,
         "maximum_lag_on_failover": 1048576, "maximum_lag_on_syncnode": -1, "member_slots_ttl": null,
         "pause": null, "permanent_replication_slots": null, "permanent_slots": null,
         "primary_race_backoff": 0, "primary_start_timeout": 300, "primary_stop_timeout": 0,
         "retry_timeout": 10, "slots": null, "standby_cluster": null, "synchronous_mode": false,
         "synchronous_mode_strict": false, "synchronous_node_count": 1, "ttl": 30,
         "postgresql": {"pg_hba": null, "pg_ident": null, "recovery_conf": null,
           "use_pg_rewind": false, "use_slots": true, "parameters": {
             "cluster_name": null, "hot_standby": null, "listen_addresses": null, "port": null,
             "max_connections": 100, "max_locks_per_transaction": 64,
             "max_prepared_transactions": 0, "max_replication_slots": 10, "max_wal_senders": 10,
             "max_worker_processes": 8, "track_commit_timestamp": "off", "wal_keep_segments": 8,
             "wal_keep_size": "128MB", "wal_level": "replica", "wal_log_hints": "on"}}}
        """)

    /// The same for all members.
    static let parameters = standard["postgresql"]?["parameters"]?.object ?? [:]

    /// For less than that Patroni takes its own value. Of a parameter in what that counts in.
    static let least = [
        "loop_wait": 1, "max_connections": 25, "max_locks_per_transaction": 32,
        "max_replication_slots": 4, "max_wal_senders": 3, "max_worker_processes": 2,
        "retry_timeout": 3, "ttl": 20, "wal_keep_segments": 1, "wal_keep_size": 16,
    ]

    /// The dynamic configuration of a new cluster (`bootstrap.dcs` in Spilo's configure_spilo.py), with the lowest
    /// `max_connections` that Spilo chooses.
    static let first = read(
        """
        {"ttl": 30, "loop_wait": 10, "retry_timeout": 10, "maximum_lag_on_failover": 33554432,
         "postgresql": {"use_pg_rewind": true, "use_slots": true, "parameters": {
           "wal_level": "hot_standby", "wal_log_hints": "on", "max_connections": 100,
           "max_wal_senders": 10, "max_replication_slots": 10, "wal_keep_size": "128MB",
           "archive_mode": "on", "archive_timeout": "1800s", "wal_compression": "on",
           "hot_standby": "on", "tcp_keepalives_idle": 900, "tcp_keepalives_interval": 100,
           "log_line_prefix": "%t [%p]: [%l-1] %c %x %d %u %a %h ", "log_checkpoints": "on",
           "log_lock_waits": "on", "log_min_duration_statement": 500,
           "log_autovacuum_min_duration": 0, "log_connections": "on", "log_disconnections": "on",
           "log_statement": "ddl", "log_temp_files": 0, "track_functions": "all",
           "checkpoint_completion_target": 0.9, "autovacuum_max_workers": 5,
           "autovacuum_vacuum_scale_factor": 0.05, "autovacuum_analyze_scale_factor": 0.02}}}
        """)

    /// In `postgresql.parameters` of the file that Spilo writes for each member.
    static let local: Set = [
        "archive_command", "bg_mon.history_buckets", "bg_mon.listen_address",
        "cron.use_background_workers", "extwlist.custom_path", "extwlist.extensions",
        "log_destination", "log_directory", "log_file_mode", "log_filename", "log_rotation_age",
        "log_truncate_on_rotation", "logging_collector", "pg_stat_statements.track_utility",
        "shared_buffers", "shared_preload_libraries", "ssl", "ssl_cert_file", "ssl_key_file",
    ]

    private static func read(_ text: String) -> JSONValue {
        (try? JSONText.value(of: text.utf8)) ?? .null
    }
}

extension Recovery {
    /// In Patroni's dynamic configuration.
    var settings: [String: Int] {
        ["ttl": times.ttl, "loop_wait": times.loopWait, "retry_timeout": times.retryTimeout]
            .mapValues { Int($0.components.seconds) }
    }
}
