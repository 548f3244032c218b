/// A major upgrade, as part of the manifest's plan. It follows all other steps, so every member has the new image and
/// the pooler is in place by then. docs/decisions/0032 has the reasons for the sequence.
struct UpgradeStage: Stage {
    let draft: Draft

    private var observed: Observed { situation.observed }
    private var members: [PlacedMember] { situation.topology.members }

    /// The upgrade that the manifest asks for.
    private var pending: UpgradeRecord? {
        guard let from = observed.leaderVersion, let to = situation.desired.postgres.version,
            from < to, !situation.desired.isStandbySite
        else { return nil }
        return UpgradeRecord(from: from, to: to)
    }

    /// Replicas that cannot follow the leader, because a cutover was interrupted on one side of the commit.
    private var mismatched: [PlacedMember] {
        guard let version = observed.leaderVersion, observed.upgradeRecord?.isFinished == false
        else { return [] }
        return members.filter { observed.upgrade?.version(of: $0.name) ?? version != version }
    }

    /// Checks the new image before any member gets it.
    func checkImage() {
        guard let upgrade = pending else { return }
        for member in members {
            guard let spec = situation.blueprint.spec(member.address) else { continue }
            let check = draft.checkImage(
                Collation.Order(spec), for: observed.leader, on: member.node, upgrade: upgrade.to)
            if !draft.prepared.contains(check) { draft.prepared.append(check) }
        }
    }

    /// Clones the mismatched replicas again. Ordinary repairs would delete their data, which is the rollback.
    /// - Returns: whether there are any, in which case other changes to members wait for the next plan.
    func repairMismatchedReplicas() -> Bool {
        let replicas = mismatched
        guard !replicas.isEmpty else { return false }
        for member in replicas where StopStartStage(draft).isDown(member.address) {
            draft.add(
                "start:\(member.name)", .member(.start, member),
                because: [.broken("its container is stopped")], in: .starts, done: .commandSucceeded
            )
        }
        draft.lastTakenDown = reclone(
            replicas, as: "repair", because: "its data has another major version than the leader's",
            after: draft.beforeNextMember)
        return true
    }

    func plan() {
        if let upgrade = pending { return begin(upgrade) }
        guard let record = observed.upgradeRecord, !record.isFinished,
            let version = observed.leaderVersion, situation.unknownNodes.isEmpty
        else { return }
        let before = draft.steps.map(\.id)
        if version == record.to {
            // Statistics are urgent, and do not depend on the replicas.
            return finish(record, after: draft.prepared, replicas: before, hasBackup: hasBackupStep)
        }
        for node in nodes where situation.node(node)?.files[UpgradeRecord.note.path] != nil {
            draft.add(
                "forget-upgrade:\(node)", .files(.remove, [UpgradeRecord.note.path], on: node),
                because: [.topology("the upgrade to PostgreSQL \(record.to) was abandoned")],
                after: before, done: .commandSucceeded, limit: .seconds(60))
        }
    }

    private func begin(_ upgrade: UpgradeRecord) {
        guard draft.blockers.isEmpty,
            draft.isEverythingSeen([situation.desired.name], before: "a major upgrade")
        else { return }
        let outage = UpgradePreflight(draft: draft, upgrade: upgrade).run()
        guard draft.blockers.isEmpty else { return }
        let version = Cause.field("postgres.version", from: "\(upgrade.from)", to: "\(upgrade.to)")
        var after = draft.steps.map(\.id)
        if !hasBackupStep {
            after = backUp(
                "before", because: "the old version can be restored from it", after)
        }
        let prepared = draft.add(
            "prepare-upgrade", .task(UpgradeLeader(step: .prepare, version: upgrade.to)),
            because: [.topology("incompatibilities are found while the leader serves clients")],
            after: after, guards: [.clusterSettled], done: .commandSucceeded,
            limit: UpgradeLeader.limit)
        let leaders = [draft.leader].compactMap(\.self) + RolloutStage(draft).alternativeLeaders
        let cutover = draft.add(
            "upgrade", .task(UpgradeLeader(step: .cutover, version: upgrade.to)),
            because: [version] + (outage.map { [.topology($0)] } ?? []),
            after: relaxStrictMode(after: write(upgrade, after: [prepared])),
            guards: cutoverGuards(leaders: leaders),
            done: .leaderRuns(version: upgrade.to),
            disruption: outage == nil ? .writePause : .outage,
            hazards: members.count > 1 ? [.irreversible, .singleCopy] : [.irreversible])
        let replicas = reclone(
            members.filter { [$0.name] != leaders }, as: "reclone",
            because: "a replica cannot replay the WAL of another major version"
                + (leaders.count == 1 ? "" : "; this step does nothing on the leader"),
            after: [cutover])
        finish(upgrade, after: [cutover], replicas: replicas, hasBackup: false)
    }

    /// No replica can confirm a commit between the cutover and the first clone.
    private func relaxStrictMode(after: [StepID]) -> [StepID] {
        guard StrictMode.setting(in: draft.costs.strictMode.configuration) == StrictMode.ofPatroni
        else { return after }
        return setStrictMode(
            false, because: "writes continue while the replicas are cloned", after: after)
    }

    private func restoreStrictMode(after replicas: [StepID]) -> [StepID] {
        guard StrictMode.setting(in: situation.wantedConfiguration) == StrictMode.ofPatroni,
            !StrictMode.isOn(draft.costs.strictMode.configuration)
        else { return replicas }
        return setStrictMode(true, because: "the replicas stream again", after: replicas)
    }

    private func setStrictMode(_ isOn: Bool, because cause: String, after: [StepID]) -> [StepID] {
        let patch = JSONValue.object([StrictMode.ofPatroni: .bool(isOn)])
        return [
            draft.add(
                isOn ? "restore-strict-mode" : "relax-strict-mode", .patroni(.configure(patch)),
                because: [
                    .field(
                        "configuration." + StrictMode.ofPatroni, from: "\(!isOn)", to: "\(isOn)"),
                    .topology(cause),
                ], after: after, guards: [.clusterSettled], done: .configurationHolds(patch),
                limit: .seconds(120), hazards: isOn ? [] : [.singleCopy])
        ]
    }

    /// The leader is one that the plan expects, and every replica streams, so that it receives the last WAL when the
    /// leader stops and can be the rollback.
    private func cutoverGuards(leaders: [MemberName]) -> [Guard] {
        [.clusterSettled]
            + members.filter { !leaders.contains($0.name) }.map { .notLeading($0.name) }
            + leaders.map { .othersStreaming(besides: $0, maxLag: situation.maxLag) }
            + members.map { .nothingUnderWay($0.address) }
    }

    private func reclone(
        _ replicas: [PlacedMember], as verb: String, because cause: String, after: [StepID]
    ) -> [StepID] {
        // One large clone at a time ends the single copy sooner, because all are read from the same disk.
        let size = observed.upgrade?.survey?.value?.bytes
        let areSmall = size.map { ByteCount($0) < .mebibytes(1024) } ?? false
        return replicas.reduce(into: []) { steps, member in
            steps.append(
                draft.add(
                    "\(verb):\(member.name)", .task(RecloneReplica(member: member.name)),
                    because: [.topology(cause)], after: areSmall ? after : after + steps,
                    guards: [.clusterSettled],
                    done: .memberHealthy(member.name, maxLag: situation.maxLag)))
        }
    }

    private func finish(
        _ upgrade: UpgradeRecord, after: [StepID], replicas: [StepID], hasBackup: Bool
    ) {
        func add(_ step: UpgradeLeader.Step, because cause: String, after: [StepID]) -> StepID {
            draft.add(
                "upgrade-\(step.rawValue)", .task(UpgradeLeader(step: step, version: upgrade.to)),
                because: [.topology(cause)], after: after, guards: [.clusterSettled],
                done: .commandSucceeded, limit: UpgradeLeader.limit)
        }
        let analyzed = add(
            .analyze, because: "pg_upgrade does not keep all statistics", after: after)
        var last = [
            add(
                .extensions, because: "pg_upgrade keeps the old versions of extensions",
                after: [analyzed] + restoreStrictMode(after: replicas))
        ]
        last = CatalogStage(draft).restorePrivileges(after: last)
        if !hasBackup {
            last = backUp(
                "after", because: "the new version has no backup yet", last)
        }
        _ = write(UpgradeRecord(from: upgrade.from, to: upgrade.to, isFinished: true), after: last)
    }

    private var hasBackupStep: Bool { draft.steps.contains { $0.action.task is MakeBackup } }

    private func backUp(_ moment: String, because cause: String, _ after: [StepID]) -> [StepID] {
        guard situation.desired.components[Backups.self] != nil else { return after }
        return [
            draft.add(
                "backup-\(moment)-upgrade", .task(MakeBackup(isWaitedFor: true)),
                title: "create \(moment) the upgrade", because: [.topology(cause)],
                after: after,
                guards: [.clusterSettled], done: .commandSucceeded, limit: MakeBackup.limit)
        ]
    }

    private var nodes: [NodeName] { Set(members.map(\.node)).sorted() }

    private func write(_ record: UpgradeRecord, after: [StepID]) -> [StepID] {
        nodes.map { node in
            draft.add(
                "upgrade-\(record.isFinished ? "finished" : "begun"):\(node)",
                .task(RecordUpgrade(record: record, node: node)),
                because: [.topology("an interrupted apply resumes from this record")], after: after,
                done: .commandSucceeded, limit: .seconds(60))
        }
    }
}
