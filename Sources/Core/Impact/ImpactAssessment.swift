/// Decides the impact of every step by comparing the observed state with the state after the step (S18).
///
/// A step, file, variable or setting is harmless only if a rule in this directory says so. Everything else has an
/// unknown impact. The headline, the JSON, the hazards and the controller's policy all read the result.
final class ImpactAssessment {
    let draft: Draft
    var situation: Situation { draft.situation }
    var desired: Desired { situation.desired }
    /// Whether there is a running state to compare with. A new cluster has none, and neither has one that was destroyed.
    var hasContainers: Bool { !situation.isFirstStart && !situation.present.isEmpty }
    /// The firewall rules that the steps so far have loaded.
    var loadedRules: [NodeName: FirewallRules] = [:]
    /// Most members have the same login rules, which are compared only once.
    var comparedLogins: [LoginComparison: [Impact]] = [:]
    private(set) lazy var widerLogins = findWiderLogins()
    private(set) lazy var protectionBefore = currentProtection()
    private(set) lazy var protectionAfter = plannedProtection()

    /// The hazards that the steps had before the assessment, which their impacts may not describe.
    let hazardsOfStages: [StepID: Set<Hazard>]

    init(_ draft: Draft) {
        self.draft = draft
        hazardsOfStages = draft.steps.reduce(into: [:]) { $0[$1.id] = $1.hazards }
    }

    /// Adds the impacts, their hazards, and the changed settings of files to the draft's steps.
    /// - Parameter comparesCluster: whether the steps lead to the whole manifest, so that it describes their result.
    func annotateSteps(comparesCluster: Bool) {
        let isNew = situation.isFirstStart
        let guarantees = comparesCluster ? lostGuarantees() : [:]
        draft.steps = draft.steps.map { step in
            var step = step
            var impacts = step.impacts + impacts(of: step) + irreversibility(of: step)
            if comparesCluster {
                impacts += lostProtection(by: step.action) + (guarantees[step.id] ?? [])
            }
            impacts += step.hazards.subtracting(impacts.compactMap(\.hazard)).sorted()
                .compactMap(\.impact)
            // A new cluster has no clients yet, but its servers may hold what an earlier cluster left.
            step.impacts = impacts.filter { !isNew || $0.hazard != nil }.withoutDuplicates
            step.hazards.formUnion(step.impacts.compactMap(\.hazard))
            step.causes += changedSettings(by: step.action)
            return step
        }
    }

    /// What the cutover of an upgrade or a migration rules out.
    private func irreversibility(of step: Step) -> [Impact] {
        guard step.hazards.contains(.irreversible) else { return [] }
        guard let upgrade = step.action.task as? UpgradeLeader else {
            let text: Sentence = "a rollback to the source loses all writes since the cutover"
            return [Impact(.irreversible, text, requires: .irreversible)]
        }
        return [
            Impact(
                .irreversible,
                "a later rollback to the old version loses all writes since the upgrade",
                requires: .irreversible, for: "upgrade to PostgreSQL \(upgrade.version)")
        ]
    }

    private func impacts(of step: Step) -> [Impact] {
        switch step.action {
        case .files(.prepare, _, _), .files(.keepAside, _, _), .pull: []
        case .files(.write, let paths, let node): paths.flatMap { impacts(writing: $0, on: node) }
        // Only files that no declared container reads are removed.
        case .files(.remove, let paths, let node):
            paths.contains(Backups.settingsPath) && desired.components[Backups.self] == nil
                ? lossOfBackupKeys(on: node, requires: .loseBackups) : []
        case .container(let verb, let address, let role): impacts(of: verb, at: address, role)
        case .etcd: []
        case .patroni(.configure(let patch)): impacts(ofPatch: patch)
        // The step's disruption is the whole impact.
        case .patroni(.switchover), .patroni(.restart), .patroni(.restartNow),
            .patroni(.reinitialize):
            []
        case .task(let any): impacts(ofTask: any.task)
        }
    }

    private func impacts(ofTask task: any Action.Task) -> [Impact] {
        switch task {
        // `destroy` removes the firewall after the containers, and itself asks if other containers have ports.
        case is LoadFirewall where draft.steps.contains { $0.action.task is RemoveRemnant }: []
        case let task as LoadFirewall: impacts(of: task)
        case let task as GiveCertificates: impacts(of: task)
        case let task as GiveRoles: impacts(of: task)
        case let task as GiveDatabase: impacts(of: task)
        case let task as SetAPIDefaults: [task.impact]
        case let task as ReconnectContainer: impacts(of: task)
        case let task as ChangePasswords: impacts(of: task)
        case let task as UseOtherSecrets: impacts(of: task)
        case let task as ChangeSite: impacts(of: task)
        case is RemoveContainer:
            [Impact(.accessLost, "the cluster stops, and no client can connect any more")]
        case let task as RemoveRemnant: impacts(of: task)
        case let task as PrepareDatabase:
            impactsOfDatabaseSetup
                + DatabaseStage(draft).rotatedParts.sorted().map {
                    Impact(
                        .serviceInterruption,
                        "each \($0) refuses new logins until it has been recreated, which ends its sessions"
                    )
                }
                + task.formerRoles.map {
                    Impact(.accessLost, "the role \($0) can no longer log in")
                }
        case let task as UpgradeLeader where task.step == .cutover: lossesOfUpgrade()
        case let task as DropDatabase:
            [
                Impact(
                    .dataLost, "the database \(task.name) is deleted", requires: .dataLoss,
                    for: "database \(task.name)")
            ]
        case let task as DropRole:
            [
                Impact(
                    .accessLost, "the role \(task.name) is dropped", requires: .dataLoss,
                    for: "role \(task.name)")
            ]
        // These steps read, record, or add something that no client depends on.
        case is any PreflightCheck, is CheckOldKeys, is Checkpoint, is MakeBackup,
            is BackUpWithNewKey, is SaveEtcd, is SaveLogins, is LetGo, is BeginMaintenance,
            is RecordMigration, is RecordRestore, is RecordKeptData, is RecordUpgrade,
            is ForgetDatabase, is CopyImage, is UpdateImage,
            is SetUpServer:
            []
        // These steps change only what the cluster's own components use.
        case is MoveEtcdLead, is ListEtcdAnew, is CloseEtcd, is ShrinkEtcd, is DropPartRole,
            is RenewSlot:
            []
        // Upgrades, restores, recoveries and migrations set the disruption and hazards of these steps.
        case is UpgradeLeader, is RecloneReplica, is BringBackData, is SelectPrograms,
            is RestoreData, is SetDataAside, is ForgetLeaders, is OwnTimeline, is FoundEtcd,
            is MigrationStep, is DropRollbackSlot, is KillLeader, is FenceMember, is DeclareStandby:
            []
        default: [.unknown(task.traits(in: draft.topology).words.object)]
        }
    }

    /// pg_upgrade keeps logical slots and the positions of subscriptions only from PostgreSQL 17 on.
    private func lossesOfUpgrade() -> [Impact] {
        guard let version = situation.observed.leaderVersion, version < 17,
            let survey = situation.observed.upgrade?.survey?.value
        else { return [] }
        let disposable = desired.postgres.disposable
        let slots = Set(survey.logicalSlots.filter { !disposable.covers(slot: $0) })
        var losses: [String] = []
        if let loss = LeaderOnlyData.loss(ofSlots: slots) { losses.append(loss) }
        if !survey.subscriptions.isEmpty {
            losses.append("subscriptions lose their position: \(survey.subscriptions.abridged)")
        }
        return losses.map { Impact(.dataLost, "\($0)", requires: .dataLoss) }
    }

    private func impacts(of task: RemoveRemnant) -> [Impact] {
        switch task.kind {
        // The step that deletes a volume has the disruption `dataLoss`.
        case .volume, .network: []
        case .copy: [Impact(.accessLost, "the restored copy \(task.names.abridged) stops")]
        case .setup:
            [Impact(.accessLost, "the users and settings that prepare created are removed")]
        case .files: task.keepsBackupSettings ? [] : lossOfBackupKeys(on: task.node, requires: nil)
        }
    }

    private func impacts(of task: GiveCertificates) -> [Impact] {
        guard let terms = task.terms, !task.isRenewal else { return [] }
        return CertificateSurvey(situation).removedNames(on: task.node, by: terms)
            .filter { $0.contains(".") && !$0.isAddressLiteral }
            .map {
                Impact(.accessLost, "clients that verify the host name \($0) can no longer connect")
            }
    }
}
