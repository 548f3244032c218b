/// A cluster's status for Prometheus. Names and labels stay; docs/monitoring.md explains them.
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

    private static let families = whole + ofMembers + ofPostgres + ofServers + ofPoolers + ofBackups

    private static let whole = [
        Family("healthy", "1 where matriarch status ends with 0.") { one($0.isHealthy ? 1 : 0) },
        Family("verdict", "0: all is well. 1: it needs attention. 2: it needs somebody now.") {
            one(number($0.verdict.level))
        },
        Family("concern", "What the verdict is made of: 1 needs attention, 2 somebody now.") {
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
        Family("paused", "1 where Patroni is paused.") {
            $0.leader == nil ? [] : one($0.health.isPaused ? 1 : 0)
        },
        Family("has_leader", "1 where a member takes writes.") {
            $0.look.mayHideLeader ? [] : one($0.takesWrites ? 1 : 0)
        },
        Family("lead_changes", "How often the lead moved within the last three hours.") {
            one($0.observed.recentMoves.map { Int64($0) })
        },
        Family("steps_to_declared", "Steps that a plan has.") {
            $0.isSeen ? one(Int64($0.plan.steps.count)) : []
        },
    ]

    private static let ofMembers = [
        Family("member_sound", "1 where a member leads or streams.") { status in
            status.members.filter(\.isReached).map {
                Sample(labels: labels($0), value: $0.isSound ? 1 : 0)
            }
        },
        Family("member_lag_bytes", "What a replica has not replayed.") { status in
            status.members.compactMap { one in
                one.lag.map { Sample(labels: labels(one), value: $0.bytes) }
            }
        },
        Family("etcd_spare_votes", "How many more members etcd may lose.") {
            $0.etcd.all == 0 ? [] : one(Int64($0.etcd.healthy - $0.etcd.quorum))
        },
        Family("etcd_database_bytes", "How large the database of a member of etcd is.") { status in
            status.observed.etcd.sorted { $0.key < $1.key }.compactMap { name, answer in
                answer.value?.size.map {
                    Sample(labels: [("member", name.rawValue)], value: $0.bytes)
                }
            }
        },
        Family("postgres_gets_fixes", "1 where PostgreSQL still mends this version.") {
            $0.postgres.map { one($0.isOver ? 0 : 1) } ?? []
        },
    ]

    /// What each member's Postgres says of itself.
    private static let ofPostgres = [
        inside("connections_open", "Connections of clients.") {
            $0.connections.map { Int64($0.open) }
        },
        inside("connections_allowed", "How many ordinary roles may have.") {
            $0.connections.map { Int64($0.allowed) }
        },
        inside("transaction_age_seconds", "The oldest transaction but dumps, from five minutes on.")
        {
            $0.oldest?.seconds ?? 0
        },
        inside("prepared_age_seconds", "The oldest prepared transaction, from ten minutes on.") {
            $0.prepared?.seconds ?? 0
        },
        inside("lock_waits", "Sessions that have waited for a lock for over a minute.") {
            Int64($0.waiting)
        },
        inside("transaction_numbers_left", "At zero Postgres takes no writes.") {
            $0.numbers?.left
        },
        inside(
            "crash_age_seconds", "Since a process was killed or crashed, and all sessions ended."
        ) {
            $0.crashed
        },
        inside("slot_held_bytes", "WAL that is kept for a replication slot.") {
            max($0.idleSlot?.held.bytes ?? 0, $0.slowReader?.held.bytes ?? 0)
        },
        inside("archive_waits_seconds", "How long a WAL file has waited for the archive.") {
            $0.archives == true ? $0.archiveWaits ?? 0 : nil
        },
        inside("certificate_end_seconds", "When a member's certificate ends, since 1970.") {
            $0.certificate?.endsAt
        },
    ]

    private static let ofServers = [
        Family("disk_free_bytes", "What is free on a disk with data.") { disks($0) { $0.free } },
        Family("disk_size_bytes", "How large that disk is.") { disks($0) { $0.size } },
        Family("server_certificate_end_seconds", "When its first certificate ends, since 1970.") {
            $0.observed.nodes.sorted { $0.key < $1.key }.compactMap { node, reading in
                reading.value?.certificates?.ends.map {
                    Sample(labels: [("node", node.rawValue)], value: $0)
                }
            }
        },
        Family("clock_difference_seconds", "Between the servers that differ most.") {
            $0.observed.clockDifference.map { one($0.seconds) } ?? []
        },
    ]

    private static let ofPoolers = [
        Family("pooler_clients", "Clients of a PgBouncer.") { poolers($0) { $0.clients } },
        Family("pooler_wait_seconds", "How long the first client in its queue has waited.") {
            poolers($0) { $0.longest }
        },
    ]

    private static let ofBackups = [
        Family("backup_age_seconds", "Since the newest backup was made.") {
            one($0.backups?.copyAge)
        },
        Family("backup_log_waits_seconds", "How much WAL is not in the store.") {
            one($0.backups?.logWaits)
        },
        Family("backup_proof_age_seconds", "Since a backup was last restored.") {
            one($0.backups?.proofAge)
        },
        Family("backup_proof_good", "1 where that backup was good.") {
            one($0.backups?.isProven.map { $0 ? 1 : 0 })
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
        text.printable.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
    }
}
