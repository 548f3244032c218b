/// The replication of a running migration, for `status` and the metrics. Reading it needs no secrets.
package struct MigrationMonitor: Equatable, Sendable, Codable {
    typealias Slot = MigrationSurvey.Replication.Slot

    /// `nil` while the cluster has no subscription.
    var writer: MigrationSurvey.Side?
    var source: Slot?
    var cluster: Slot?
    var writableSides: Int?
    var sourceError: String?

    /// The slot from which the other side follows the writer.
    var slot: Slot? { writer == .cluster ? cluster : source }

    var retainedBytes: [(side: MigrationSurvey.Side, bytes: Int64)] {
        guard writer != nil else { return [] }
        return [(.cluster, cluster?.retainedBytes ?? 0)]
            + (sourceError == nil ? [(.source, source?.retainedBytes ?? 0)] : [])
    }
}

extension MigrationMonitor {
    package init(output: [UInt8]) throws(AnswerProblem) {
        self = try Self(json: output, asked: "the replication of the migration")
    }
}

extension Migration {
    package func fact(_ look: Look) -> String? {
        guard !look.observed.migrationRecords.isEmpty else { return nil }
        guard let monitor = look.observed.migrationMonitor?.value, let writer = monitor.writer
        else { return "in progress: see matriarch migrate status" }
        let lag = monitor.slot.map {
            ", lag \(ByteCount(max($0.lagBytes, 0)).rounded), \(ByteCount(max($0.retainedBytes, 0)).rounded) of WAL retained"
        }
        return "in progress; writes go to the \(writer.rawValue)" + (lag ?? "")
    }

    package func tell(_ concerns: Concerns) {
        guard let reading = concerns.observed.migrationMonitor else { return }
        func report(_ level: Concern.Level, _ text: String, quote: String = "") {
            concerns.tell(
                code: .migrationStalled, .migration, level, of: .other("migration"), text,
                quote: quote, remedy: "find the cause: matriarch migrate status")
        }
        guard let monitor = reading.value else {
            return report(
                .warning, "the migration could not be checked: ", quote: reading.reason ?? "")
        }
        guard let writer = monitor.writer else { return }
        if let error = monitor.sourceError {
            report(
                writer == .source ? .critical : .warning, "the migration's source cannot be read: ",
                quote: error)
        } else if monitor.writableSides != 1 {
            report(
                .critical,
                monitor.writableSides == 0
                    ? "neither side of the migration accepts writes"
                    : "both sides of the migration accept writes")
        } else if writer == .source, monitor.slot == nil {
            report(.critical, "the source has lost the migration's replication slot")
        } else if monitor.slot?.isActive == false {
            report(
                .warning,
                "the migration's replication has stopped, so the \(writer.rawValue) retains WAL")
        }
        for (side, bytes) in monitor.retainedBytes where bytes >= 1 << 30 {
            report(
                bytes >= 10 << 30 ? .critical : .warning,
                "the \(side.rawValue) retains \(ByteCount(bytes).rounded) of WAL for the migration")
        }
    }

    package func promises(_ look: Look) -> [Promise] {
        guard let reading = look.observed.migrationMonitor, let text = fact(look) else { return [] }
        return [
            look.promise(
                code: .checkMigration, "the migration keeps up", without: [.migration],
                from: .warning,
                reading.map { _ in text })
        ]
    }
}

extension Observer {
    /// `nil` without a running migration, and without a leader, which is reported on its own.
    func monitorMigration(_ observed: Observed) async -> Reading<MigrationMonitor>? {
        guard let migration = desired.migration, !observed.migrationRecords.isEmpty,
            observed.leader != nil
        else { return nil }
        let request = MigrationRequest(migration, in: desired, secrets: Secrets())
        return await askLeader(observed) { container, node in
            Question(on: node, read: MigrationMonitor.init(output:)) {
                try request.script("monitor", in: container, limit: .seconds(20))
            }
        }
    }
}
