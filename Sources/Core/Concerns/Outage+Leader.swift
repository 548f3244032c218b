/// Why a cluster that has a leader accepts no writes.
extension Concerns {
    func lacksRoom(_ leader: MemberName) -> Bool {
        guard let node = situation.live[leader]?.node, situation.hasFullDisk(leader) else {
            return false
        }
        let successors = situation.successors.ready.compactMap { situation.live[$0] }
        // Another image is first checked in a new container on the leader's server, which needs disk space.
        let image = situation.container(of: leader).map(Collation.Order.init)
        let successor = successors.first { member in
            health[leader].serves && member.node != node
                && situation.container(of: member.name).map(Collation.Order.init) == image
                && situation.leastRoom(for: member).map { $0 >= DiskRoom.little } ?? true
        }
        // On a full disk, Postgres often can't say whether its archive works.
        let hazards =
            "archive-gap"
            + (health.hasUnconfirmedCommits(in: situation.desired) ? ",data-loss" : "")
        return tellOutage(
            code: .leaderDiskFull, "the disk on \(node) is full",
            remedy: successor.map {
                "switch over to \($0.name) on \($0.node): matriarch switchover --to"
                    + " \($0.name) --accept \(hazards)"
            }
                ?? "free up disk space on \(node), or enlarge the disk. Do not delete anything in pg_wal"
                + promotion(insteadOf: leader))
    }

    /// The way out of a leader that keeps the leader lock although PostgreSQL does not start; empty otherwise.
    func promotion(insteadOf leader: MemberName) -> String {
        let member = health[leader]
        guard !member.serves,
            member.answer?.state.isDown == true || member.failsToStart
                || member.activity?.complaint != nil
        else { return "" }
        // The most WAL decides. On a tie, the synchronous standby is the one that Patroni would promote.
        func rank(_ name: MemberName) -> (Int64, Int) {
            let answer = health[name].answer
            return (
                answer?.receivedLocation ?? answer?.location ?? 0,
                answer?.isSyncStandby == true ? 1 : 0
            )
        }
        let successors = situation.successors
        let candidate = successors.byPriority.filter {
            health[$0].serves && successors.roomMissing(for: $0) == nil
                && !Rules.mayNotLead($0, situation.topology, observed)
        }.max { rank($0) < rank($1) }
        return candidate.map { ". To promote a replica instead: matriarch recover --keep \($0)" }
            ?? ""
    }

    func refuses(_ leader: MemberName) -> Bool {
        guard let activity = health[leader].activity else { return false }
        if let numbers = activity.numbers, numbers.left <= numbersKept(by: leader) {
            return tellOutage(
                code: .transactionIdsExhausted, "\(leader) has run out of transaction IDs",
                remedy: numbers.remedy(activity))
        }
        let parameters = situation.desired.postgres.configuration["postgresql"]?["parameters"]
        if activity.isReadOnly == true, parameters?["default_transaction_read_only"] == nil {
            let override = activity.overrides?.first {
                $0.role == nil && $0.database == nil && $0.name == "default_transaction_read_only"
            }
            return tellOutage(
                code: .readOnlyDefault, "default_transaction_read_only is on",
                remedy: "if that setting is no longer needed, "
                    + (override.map { "reset it: \($0.resetCommand(on: leader))" }
                        ?? "remove it from the PostgreSQL configuration"))
        }
        let database = situation.desired.postgres.database
        if let closure = closureOfMainDatabase(activity) {
            return tellOutage(
                code: .databaseClosed, closure.text(of: database),
                remedy: closure.remedy(for: database))
        }
        if activity.readOnlyDatabases?.contains(database) == true {
            return tellOutage(
                code: .readOnlyDefault,
                "default_transaction_read_only is on in the database \(database)",
                remedy:
                    "if that setting is no longer needed, reset it and have clients"
                    + " reconnect: matriarch psql --database postgres -- -c 'ALTER DATABASE"
                    + " \"\(database)\" RESET default_transaction_read_only'")
        }
        // Room that was made since is no trouble any more.
        guard let refusal = activity.refusal, refusal.isNow || !refusal.isForRoom else {
            return false
        }
        let time = refusal.at.map { " (logged at \($0))" } ?? ""
        return tellOutage(
            code: .leaderRejectsWrites, "\(leader) is rejecting them",
            quote: refusal.reason.map { ": \($0)\(time)" } ?? "",
            remedy: "check the log: matriarch logs \(leader) --errors")
    }

    /// For the way back, by PostgreSQL's own rule (`SetTransactionIdLimit`).
    private func numbersKept(by leader: MemberName) -> Int64 {
        health[leader].answer?.serverVersion.map { $0 < 140_000 } == true
            ? 1_000_000 : 3_000_000
    }

    func lacksReplicas(_ leader: MemberName) -> Bool {
        if let text = health.foreignConfirmation {
            tell(
                code: .synchronousStandbyMissing, .replica, .critical, of: cluster, text,
                remedy:
                    "run matriarch plan to see how to repair a replica. To block writes until then, stop that client"
            )
            return false
        }
        if let reason = health.whyWritesWait {
            let isOfPostgres =
                StrictMode.setting(in: observed.configuration?.value) == StrictMode.standbyNames
            let setting =
                isOfPostgres
                ? "the parameter synchronous_standby_names: null"
                : "postgres.synchronous: { mode: on }"
            return tellOutage(
                code: .synchronousStandbyMissing, reason,
                remedy: "run matriarch plan to see how to repair a replica. To allow writes until"
                    + " then, set \(setting) and apply. New rows will exist on only one server"
            )
        }
        let waiting = health[leader].activity?.unconfirmed ?? 0
        let followers = health[leader].answer?.replication ?? [:]
        let isConfirmed = followers.values.contains { ["sync", "quorum"].contains($0.syncState) }
        // One alone may have had a long statement, and wait for a moment only.
        guard waiting > (isConfirmed ? 1 : 0) else { return false }
        return tellOutage(
            code: .synchronousStandbyMissing,
            "\(leader) is waiting for a synchronous standby to confirm \(plural(waiting, "commit"))",
            remedy: "check the replicas' logs: matriarch logs postgres --errors")
    }
}
