/// Plans one goal of `matriarch migrate`. Every step is derived from what the two databases show, so a command that
/// was interrupted is simply repeated.
struct MigrationStage {
    let draft: Draft
    private let request: MigrationRequest
    let survey: MigrationSurvey
    /// The steps run one after the other.
    private var last: [StepID] { draft.steps.suffix(1).map(\.id) }
    var situation: Situation { draft.situation }
    private var database: String { situation.desired.migratedDatabase ?? "" }

    static func plan(_ goal: MigrationGoal, in draft: Draft) {
        let reading = draft.situation.observed.migration
        guard let survey = reading?.value else {
            return draft.block(
                code: .migrationUnreachable, "cluster",
                seen: "its database could not be read: \(reading?.reason ?? "it was not asked")",
                expected: "a leader that answers",
                remedy: "Run matriarch apply if the cluster is new, and matriarch status otherwise."
            )
        }
        let stage = MigrationStage(draft: draft, request: goal.request, survey: survey)
        if let error = survey.sourceError {
            return draft.block(
                code: .migrationUnreachable, "source", seen: error,
                expected: "a source that the leader's server can connect to",
                remedy: "Check the connection string, and the source's firewall and pg_hba.conf."
                    + (goal.aim == .finished ? " If the source is gone, pass --skip-source." : ""))
        }
        switch goal.aim {
        case .following: stage.follow()
        case .analyzed: stage.analyze()
        case .verified(let since): stage.verify(since: since)
        case .cutOver: stage.cutOver()
        case .rolledBack: stage.rollBack()
        case .finished: stage.finish()
        }
    }

    // MARK: - Start

    private func follow() {
        guard let source = survey.source else { return }
        let preflight = MigrationPreflight(draft: draft, survey: survey, source: source)
        refuseUnapplied()
        let isLoaded = survey.state != nil && survey.state?.isLoading != true
        if !isLoaded {
            preflight.checkStart()
            refuseDifferences(survey.start?.roleDifferences ?? [])
        } else if let (state, replication) = running() {
            guard state.writer == .source else {
                return block(
                    "the cutover has taken place", expected: "a source that accepts writes",
                    remedy: "Run matriarch migrate finish, or matriarch migrate rollback.")
            }
            preflight.checkSourceData()
            refuseSchemaChanges(replication)
            if state.isFollowing == true { refuseLostSlot(replication) }
        }
        guard draft.blockers.isEmpty else { return }
        record()
        if !isLoaded {
            if survey.cluster.hasLeftovers {
                add(
                    .discard,
                    because: "the copy is out of date; rows that only this copy has are lost",
                    .dataLoss)
            }
            add(
                .load,
                because:
                    "the source has \(plural(source.tables, "table")) with \(ByteCount(max(source.bytes, 0)).rounded)"
            )
        }
        prepareSource(source)
    }

    private func prepareSource(_ source: MigrationSurvey.Source) {
        let isNew = survey.state?.isFollowing != true
        if isNew, situation.desired.postgres.catalog.sharedDatabases.contains(database) {
            _ = CatalogStage(draft).add(
                "migrate-privileges", GiveDatabase(name: database, isNew: false),
                [.topology("the new tables get the declared read and write privileges")],
                after: last)
        }
        if !source.keyless.isEmpty {
            add(
                .identify,
                because:
                    "a published table without a key refuses UPDATE and DELETE: \(source.keyless.shortList)",
                hazards: [.replicaIdentity])
        }
        if let pending = survey.logins?.pending, !pending.isEmpty {
            if situation.accepted.contains(.sourceLogins) {
                add(
                    .shareLogins,
                    because:
                        "the pooler can then log in at the source as \(pending.shortList); no password changes",
                    hazards: [.sourceLogins])
            } else {
                draft.advise(
                    code: .migrationLimits,
                    "the pooler can serve \(pending.shortList) before the cutover only after migrate start --accept source-logins"
                )
            }
        }
        let differing = survey.state?.proof?.differing ?? []
        if !differing.isEmpty {
            add(.recopy, because: "they are copied again: \(differing.shortList)", .dataLoss)
        }
        let unfollowed = survey.replication?.unfollowed ?? []
        guard isNew || !differing.isEmpty || !unfollowed.isEmpty else { return settle() }
        let hasSubscribers = !source.hasMigration && !source.publicationsOfAllTables.isEmpty
        if hasSubscribers {
            draft.advise(
                code: .migrationLimits,
                "first run this on each subscriber of \(source.publicationsOfAllTables.shortList): CREATE SCHEMA matriarch_migration"
                    + " CREATE TABLE gate () CREATE TABLE marker (id int PRIMARY KEY, value text)")
        }
        add(
            .publish, because: "the triggers let the proof and the cutover stop writes",
            hazards: hasSubscribers ? [.sourceSubscribers] : [])
        add(
            .subscribe,
            because: isNew && situation.desired.pooler != nil
                ? "from now on, the pooler sends clients of \(database) to the source"
                : "the cluster copies the rows, and then follows the changes")
    }

    private func record() {
        let record = MigrationRecord(database: database)
        for node in Set(situation.topology.members.map(\.node)).sorted()
        where situation.node(node) != nil && situation.observed.migrationRecords[node] != record {
            draft.add(
                "migration-begun:\(node)", .task(RecordMigration(record: record, node: node)),
                because: [
                    .topology("apply keeps the migration block from being removed too early")
                ],
                after: last, done: .commandSucceeded, limit: .seconds(60))
        }
    }

    private func analyze() {
        guard let (state, replication) = running(), state.isAnalyzed != true else { return }
        refuseIncompleteCopy(state, replication)
        add(.analyze, because: "replication copies neither statistics nor materialized views")
    }

    // MARK: - Proof and switches

    private func verify(since: String?) {
        guard let (state, replication) = running(), state.proof == nil || state.proof?.id == since
        else { return }
        if state.writer == .source, let source = survey.source {
            MigrationPreflight(draft: draft, survey: survey, source: source).checkRolesAndJobs()
        }
        refuseIncompleteCopy(state, replication)
        refuseLostSlot(replication)
        guard draft.blockers.isEmpty else { return }
        settle()
        add(.prove, because: "writers wait for a moment, while both sides take a snapshot")
    }

    private func cutOver() {
        guard let (state, replication) = running(), let source = survey.source else { return }
        guard state.writer == .source else {
            settle()
            if state.isUnconfirmed == true, replication.slot != nil { confirmRollback() }
            return
        }
        _ = draft.isEverythingSeen([situation.desired.name], before: "a cutover")
        refuseUnapplied()
        MigrationPreflight(draft: draft, survey: survey, source: source).checkSourceData()
        refuseSchemaChanges(replication)
        refuseLostSlot(replication)
        refuseIncompleteCopy(state, replication)
        if !replication.unfollowed.isEmpty || state.isAnalyzed != true, draft.blockers.isEmpty {
            block(
                replication.unfollowed.isEmpty
                    ? "the copy has no statistics yet"
                    : "these tables are not replicated: \(replication.unfollowed.shortList)",
                expected: "a complete copy", remedy: "Run matriarch migrate start again.")
        }
        refuseDifferences(replication.differences)
        refuseUnproven(state)
        guard draft.blockers.isEmpty else { return }
        settle()
        let obstacle = obstacleToRollback(source)
        if obstacle == nil {
            add(
                .prepareRollback,
                because:
                    "the source follows the cluster after the cutover, with a temporary role if a superuser would apply the changes"
            )
        }
        add(.prepareSwitch, because: "clients then wait only for the last few changes")
        add(
            .cutover,
            because: obstacle ?? "every row was verified", .writePause,
            hazards: obstacle == nil ? [] : [.irreversible], keepsRollback: obstacle == nil)
        if obstacle == nil { confirmRollback() }
    }

    private func confirmRollback() {
        add(.confirmRollback, because: "a rollback needs the cluster's writes to reach the source")
    }

    private func obstacleToRollback(_ source: MigrationSurvey.Source) -> String? {
        if let obstacle = source.obstacleToFollowing { return obstacle }
        if survey.cluster.walLevel != "logical" { return "the cluster's wal_level is not logical" }
        if !request.hasClusterAddress { return "the source needs HAProxy to reach the leader" }
        return situation.accepted.contains(.irreversible)
            ? "the source does not follow the cluster, as requested" : nil
    }

    private func rollBack() {
        guard let (state, replication) = running() else { return }
        guard state.writer == .cluster else { return settle() }
        if situation.desired.pooler != nil, let refused = survey.logins?.refused, !refused.isEmpty {
            draft.advise(
                code: .migrationLimits,
                "the source does not accept the declared password of \(refused.shortList), so"
                    + " applications with that role must connect to the source's own address again")
        }
        let isBroken = replication.slot?.isActive != true || !replication.schemaChanges.isEmpty
        if replication.slot == nil || isBroken && situation.accepted.contains(.dataLoss) {
            return add(
                .abandon,
                because:
                    "the source does not follow the cluster, so it lacks writes since the cutover",
                .dataLoss)
        }
        refuseSchemaChanges(replication)
        guard draft.blockers.isEmpty else { return }
        settle()
        add(.prepareSwitch, because: "clients then wait only for the last few changes")
        if state.proof?.problems.isEmpty == false {
            return add(.rollback, because: survey.proofText, .dataLoss)
        }
        if !replication.differences.isEmpty {
            return add(
                .rollback,
                because:
                    "replication skips DDL: \(replication.differences.prefix(10).joined(separator: "; "))",
                .dataLoss)
        }
        add(.rollback, because: "the source has followed the writes since the cutover", .writePause)
    }

    private func settle() {
        guard survey.replication?.isSettled == false else { return }
        add(.settle, because: "an earlier step was interrupted, or the pooler's route has changed")
    }

    // MARK: - Finish

    private func finish() {
        if let state = survey.state {
            if state.isFollowing == true { settle() }
            dropStaleSlots()
            add(
                .finish,
                because: state.writer == .cluster
                    ? "the source stays read-only, and a rollback is no longer possible"
                    : "the migration is abandoned, and the cluster's copy stays read-only")
            if request.skipsSource {
                draft.advise(
                    code: .migrationLimits,
                    "the source is not changed. If it still exists, clean it up as docs/setup/migrate.md"
                        + " describes, or its replication slot fills its disk")
            }
            if state.writer == .source, situation.desired.pooler != nil {
                draft.advise(
                    code: .migrationLimits,
                    "the pooler sends clients of \(database) to the source until you remove the"
                        + " migration block and apply")
            }
        }
        for node in situation.observed.migrationRecords.keys.sorted() {
            draft.add(
                "migration-finished:\(node)",
                .files(.remove, [MigrationRecord.note.path], on: node),
                because: [.topology("the migration is finished")], after: last,
                done: .commandSucceeded, limit: .seconds(60))
        }
    }

    /// A replica that is down keeps its slot until `apply` makes Patroni drop it.
    private func dropStaleSlots() {
        for member in situation.topology.members.map(\.name)
        where member != situation.observed.leader && situation.health.isHealthy(member) {
            draft.add(
                "migrate-drop-slot:\(member)",
                .task(DropRollbackSlot(member: member, request: request)),
                because: [.topology("a former leader would retain WAL for the rollback")],
                after: last, done: .commandSucceeded, limit: .seconds(60))
        }
    }

    private func add(
        _ verb: MigrationStep.Verb, because cause: String, _ disruption: Disruption = .none,
        hazards: Set<Hazard> = [], keepsRollback: Bool = false
    ) {
        let step = MigrationStep(verb: verb, request: request, keepsRollback: keepsRollback)
        draft.add(
            "migrate-\(verb.rawValue)", .task(step), because: [.topology(cause)], after: last,
            guards: [.clusterSettled], done: .commandSucceeded, limit: MigrationStep.limit,
            disruption: disruption, hazards: hazards)
    }
}
