/// A cluster's status for Prometheus. Names and labels stay; docs/operate/monitoring.md explains them.
extension ClusterStatus {
    /// Lines of Prometheus' text format, for node_exporter's textfile collector.
    package static func metrics(_ statuses: [ClusterStatus]) -> String {
        metrics(samples: statuses.map(\.samples))
    }

    /// - Parameter samples: of each cluster; none where it was not looked at.
    static func metrics(samples: [[String]]) -> String {
        families.enumerated().map { index, family in
            "# HELP matriarch_\(family.name) \(family.help)\n"
                + "# TYPE matriarch_\(family.name) gauge\n"
                + samples.map { $0.isEmpty ? "" : $0[index] }.joined()
        }.joined()
    }

    /// Its lines, for each family.
    var samples: [String] {
        Self.families.map { family in
            family.samples(self).map { sample in
                let labels = [("cluster", plan.cluster.rawValue)] + sample.labels
                let text = labels.map { "\($0)=\"\(Self.escaped($1))\"" }.joined(separator: ",")
                return "matriarch_\(family.name){\(text)} \(sample.value)\n"
            }.joined()
        }
    }

    private struct Sample {
        var labels: [(String, String)] = []
        var value: Int64
    }

    private struct Family {
        var name: String
        var help: String
        var samples: @Sendable (ClusterStatus) -> [Sample]
        init(
            _ name: String, _ help: String,
            _ samples: @escaping @Sendable (ClusterStatus) -> [Sample]
        ) {
            (self.name, self.help, self.samples) = (name, help, samples)
        }
    }

    private static let families =
        whole + ofMembers + ofPostgres + ofServers + ofPoolers + ofBackups + ofFailoverTests
        + ofMigrations + ofSites

    private static let whole = [
        Family("healthy", "1 if matriarch status exits with 0.") { one($0.isHealthy ? 1 : 0) },
        Family("verdict", "Overall state of the cluster: 0 is OK, 1 is warning, 2 is critical.") {
            one(number($0.verdict.level))
        },
        Family("concern", "Severity of each current concern: 1 is warning, 2 is critical.") {
            status in
            // Several of one kind may be about one object.
            let groups = Dictionary(grouping: status.verdict.causes) { cause -> [String] in
                [cause.kind.rawValue, "\(cause.object)"]
            }
            return groups.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { key, causes in
                Sample(
                    labels: [("kind", key[0]), ("object", key[1])],
                    value: causes.map { number($0.level) }.max() ?? 0)
            }
        },
        Family("paused", "1 if Patroni is paused.") {
            $0.leader == nil ? [] : one($0.health.isPaused ? 1 : 0)
        },
        Family(
            "has_leader",
            "1 if the cluster has a leader that accepts writes, or is a working standby site."
        ) {
            $0.look.mayHideLeader ? [] : one($0.takesWrites ? 1 : 0)
        },
        Family("lead_changes", "Number of leader changes in the last three hours.") {
            one($0.observed.recentMoves.map { Int64($0) })
        },
        Family("steps_to_declared", "Number of steps needed to match the manifest (drift).") {
            one($0.knownStepsToDeclared)
        },
    ]

    private static let ofMembers = [
        Family("member_sound", "1 if the member is the leader or a streaming replica.") { status in
            status.members.filter(\.isReached).map {
                Sample(labels: labels($0), value: $0.isSound ? 1 : 0)
            }
        },
        Family("member_lag_bytes", "Bytes of WAL that the replica has not yet replayed.") {
            status in
            status.members.compactMap { one in
                one.lag.map { Sample(labels: labels(one), value: $0.bytes) }
            }
        },
        Family("etcd_spare_votes", "Number of members that etcd can lose without losing quorum.") {
            $0.etcd.all == 0 ? [] : one(Int64($0.etcd.healthy - $0.etcd.quorum))
        },
        Family("etcd_database_bytes", "Size of the etcd member's database.") { status in
            status.observed.etcd.sorted { $0.key < $1.key }.compactMap { name, answer in
                answer.value?.size.map {
                    Sample(labels: [("member", name.rawValue)], value: $0.bytes)
                }
            }
        },
        Family("postgres_gets_fixes", "1 if this PostgreSQL version still receives fixes.") {
            $0.postgres.map { one($0.isOver ? 0 : 1) } ?? []
        },
    ]

    /// What each member's Postgres says of itself.
    private static let ofPostgres = [
        inside("connections_open", "Number of open client connections.") {
            $0.connections.map { Int64($0.open) }
        },
        inside("connections_allowed", "Maximum number of connections for ordinary roles.") {
            $0.connections.map { Int64($0.allowed) }
        },
        inside(
            "transaction_age_seconds",
            "Age of the oldest transaction, excluding dumps; 0 below five minutes."
        ) {
            $0.oldest?.seconds ?? 0
        },
        inside(
            "prepared_age_seconds", "Age of the oldest prepared transaction; 0 below ten minutes."
        ) {
            $0.prepared?.seconds ?? 0
        },
        inside("lock_waits", "Number of sessions that have waited for a lock for over a minute.") {
            Int64($0.waiting)
        },
        inside(
            "transaction_numbers_left",
            "Transaction IDs left before wraparound; at 0, PostgreSQL refuses writes."
        ) {
            $0.numbers?.left
        },
        inside(
            "crash_age_seconds",
            "Time since a process crashed or was killed, which ended all sessions."
        ) {
            $0.crashed
        },
        inside("slot_held_bytes", "Bytes of WAL retained for a replication slot.") {
            max($0.idleSlot?.held.bytes ?? 0, $0.slowReader?.held.bytes ?? 0)
        },
        inside(
            "archive_waits_seconds",
            "Time that the oldest WAL file has been waiting to be archived."
        ) {
            $0.archives == true ? $0.archiveWaits ?? 0 : nil
        },
        inside(
            "certificate_end_seconds", "Expiry of the member's certificate, as a Unix timestamp."
        ) {
            $0.certificate?.endsAt
        },
    ]

    private static let ofServers = [
        Family("disk_free_bytes", "Free space on a data disk.") { disks($0) { $0.free } },
        Family("disk_size_bytes", "Total size of a data disk.") { disks($0) { $0.size } },
        Family(
            "server_certificate_end_seconds",
            "Earliest expiry of the server's certificates, as a Unix timestamp."
        ) {
            $0.observed.nodes.sorted { $0.key < $1.key }.compactMap { node, reading in
                reading.value?.certificates?.ends.map {
                    Sample(labels: [("node", node.rawValue)], value: $0)
                }
            }
        },
        Family("clock_difference_seconds", "Largest clock difference between any two servers.") {
            $0.observed.clockDifference.map { one($0.seconds) } ?? []
        },
    ]

    private static let ofPoolers = [
        Family("pooler_clients", "Number of clients connected to PgBouncer.") {
            poolers($0) { $0.clients }
        },
        Family(
            "pooler_wait_seconds",
            "Time that the first client in PgBouncer's queue has been waiting."
        ) {
            poolers($0) { $0.longest }
        },
    ]

    private static let ofBackups = [
        Family("backup_age_seconds", "Age of the latest backup.") {
            one($0.backups?.copyAge)
        },
        Family(
            "backup_log_waits_seconds", "Age of the oldest WAL that has not reached object storage."
        ) {
            one($0.backups?.logWaits)
        },
        Family("backup_proof_age_seconds", "Time since the last restore test.") {
            one($0.backups?.proofAge)
        },
        Family("backup_proof_good", "1 if the last restore test succeeded.") {
            one($0.backups?.isProven.map { $0 ? 1 : 0 })
        },
    ]

    private static let ofFailoverTests = [
        Family("failover_test_timestamp_seconds", "When the last failover test started.") {
            one($0.observed.lastFailoverTest?.time)
        },
        Family("failover_test_passed", "1 if the last failover test passed.") {
            one($0.observed.lastFailoverTest.map { $0.hasPassed ? 1 : 0 })
        },
    ]

    private static let ofMigrations = [
        Family(
            "migration_lag_bytes",
            "Bytes of WAL that the following side of a migration has not confirmed."
        ) {
            one($0.observed.migrationMonitor?.value?.slot?.lagBytes)
        },
        Family("migration_retained_bytes", "Bytes of WAL that each side retains for a migration.") {
            ($0.observed.migrationMonitor?.value?.retainedBytes ?? []).map {
                Sample(labels: [("side", $0.side.rawValue)], value: $0.bytes)
            }
        },
    ]

    private static let ofSites = [
        Family("site_is_primary", "1 if this site is the primary, and 0 if it is the standby.") {
            one($0.look.sitePair?.own.role.map { $0 == .primary ? 1 : 0 })
        },
        Family("site_lag_bytes", "Bytes of WAL that the standby site has not yet replayed.") {
            one($0.look.sitePair?.lagBytes?.bytes)
        },
        Family("site_lag_seconds", "Age of the standby site's newest commit; 0 if it has all.") {
            one($0.look.sitePair?.lagSeconds)
        },
    ]

    private static func one(_ value: Int64?) -> [Sample] { value.map { [Sample(value: $0)] } ?? [] }

    private static func number(_ level: Concern.Level?) -> Int64 {
        switch level {
        case nil: 0
        case .warning: 1
        case .critical: 2
        }
    }

    private static func labels(_ member: Member) -> [(String, String)] {
        [("member", member.name.rawValue), ("node", member.node.rawValue)]
    }

    /// - Parameter value: `nil` where a member does not say.
    private static func inside(
        _ name: String, _ help: String, _ value: @escaping @Sendable (PostgresActivity) -> Int64?
    ) -> Family {
        Family(name, help) { status in
            (status.observed.activity ?? [:]).sorted { $0.key < $1.key }.compactMap {
                name, reading in
                reading.value.flatMap { $0.isKnown ? value($0) : nil }.map {
                    Sample(labels: [("member", name.rawValue)], value: $0)
                }
            }
        }
    }

    private static func disks(
        _ status: ClusterStatus, _ value: (DiskRoom) -> ByteCount?
    ) -> [Sample] {
        status.observed.nodes.sorted { $0.key < $1.key }.flatMap { node, reading in
            DiskRoom.all(on: reading.value).compactMap { room in
                value(room).map {
                    Sample(
                        labels: [("node", node.rawValue), ("disk", room.path ?? "docker")],
                        value: $0.bytes)
                }
            }
        }
    }

    private static func poolers(
        _ status: ClusterStatus, _ value: (PoolerAnswer) -> Int
    ) -> [Sample] {
        status.observed.poolers.sorted { $0.key < $1.key }.map {
            Sample(labels: [("node", $0.key.rawValue)], value: Int64(value($0.value)))
        }
    }

    private static func escaped(_ text: String) -> String {
        text.printable.with("\\\\", inPlaceOf: "\\").with("\\\"", inPlaceOf: "\"")
    }
}
