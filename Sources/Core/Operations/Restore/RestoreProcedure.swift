/// Restores the whole cluster in place: `restore --in-place`, `restore --undo`, and a clone into another cluster.
///
/// If the cluster does not exist on its servers, an empty one is created first. That empty cluster is stopped if
/// the restore then fails, so that clients do not mistake it for the original.
package struct RestoreProcedure: Procedure {
    /// What the user asked for.
    package struct Request: Sendable {
        var target: RecoveryTarget
        var selection: Selection
        /// The cluster whose backups are cloned; `nil`: the cluster's own backups.
        var origin: CloneOrigin?
        /// The name of the backup to start from; `nil`: the newest one that reaches the target.
        var backup: String?
        var accepted: Set<Hazard>
        var isDryRun: Bool
        var isUndo = false

        package init(
            to target: RecoveryTarget, from selection: Selection = .automatic,
            backup: String? = nil, origin: CloneOrigin? = nil,
            accepted: Set<Hazard>, isDryRun: Bool = false
        ) {
            (self.target, self.selection, self.origin) = (target, selection, origin)
            (self.backup, self.accepted, self.isDryRun) = (backup, accepted, isDryRun)
        }
    }

    private enum Phase {
        case start
        case create, creating
        /// A step of the creation failed. A leader is all that the restore needs.
        case createdInPart
        case created
        case announce, chooseSource, flush, restore, startRestore
        case report, finish
        case cleanUp, stopEmptyCluster, adviseUndo
    }

    /// The answers to this run's questions; `nil` until asked.
    struct Findings {
        var tablespaces: [MemberName: Reading<Bool>]?
        var backups: Reading<JSONValue>?
        /// The backup that leads to the target.
        var backup: Reading<JSONValue>?
        var staleIndexes: Reading<[String]>?
        var logins: Reading<[String]>?
    }

    private let request: Request
    private var phase = Phase.start
    private var isCreatedHere = false
    private var source = BackupSource.current
    private var hasWarned = false
    var findings = Findings()

    package init(_ request: Request) { self.request = request }

    package var startsMembers: Bool { true }

    package mutating func next(_ look: Look) throws(ProcedureRefusal) -> ProcedureStep<Self> {
        let name = look.topology.desired.name
        switch phase {
        case .start:
            try checkOriginKeyIsAbsent(look)
            guard look.plan.isAbsent else { return try advance(to: .announce, look) }
            try checkCreationIsAllowed()
            (phase, isCreatedHere) = (.create, true)
            return message(
                "\(name) does not exist on its servers, so it will be recreated and then restored")
        case .create:
            phase = .creating
            var desired = Self.withoutMissingServices(look)
            // A recovery brings back what the manifest has created before, whereas a clone is a new cluster.
            if request.origin == nil { desired.undecided = [] }
            return .reach(ProcedureGoal(goal: .manifest, desired: desired))
        case .createdInPart where look.leader == nil: return try advance(to: .cleanUp, look)
        case .creating, .createdInPart, .created:
            phase = .announce
            return .ignoreFailure
        case .announce:
            phase = .chooseSource
            return message("\(name): listing the backups in object storage")
        case .chooseSource: return try chooseSource(look)
        case .flush:
            phase = .restore
            // A restore that was interrupted continues without a leader.
            guard request.origin == nil, !request.isDryRun, look.leader != nil else {
                return try next(look)
            }
            do {
                let (node, command) = try ProcedureRefusal.catching { try Backups.flush(in: look) }
                return .attempt(command, on: node, warning: Backups.notFlushed)
            } catch {
                return message("\(Backups.notFlushed): \(name): \(error.text)")
            }
        case .restore, .startRestore: return try restore(look)
        case .report: return report(look)
        case .cleanUp:
            guard look.observed.backups?.current?.isRestored == false else { return .done }
            phase = .stopEmptyCluster
            return message(
                "\(name) was not restored; its data is still in object storage. Stopping the empty"
                    + " database so that clients do not mistake it for the original")
        case .stopEmptyCluster:
            phase = .finish
            return .reach(ProcedureGoal(goal: .stopped, isConfirmed: true, isLast: true))
        case .adviseUndo:
            phase = .finish
            guard !RecordRestore.nodes(in: look.observed).isEmpty else { return .done }
            return message(
                "\(name): the restore did not finish. To return to the previous data, which needs no object"
                    + " storage, run matriarch restore --undo --accept data-loss")
        case .finish: return .done
        }
    }

    package mutating func continues(after failure: ProcedureFailure) -> Bool {
        switch (phase, failure) {
        case (.creating, .stepFailed): phase = .createdInPart
        case (.creating, .notConverged): phase = .created
        case (.report, .stepFailed) where !isCreatedHere:
            phase = .adviseUndo
            return true
        case (.cleanUp, _), (.stopEmptyCluster, _), (.adviseUndo, _), (.finish, _): return false
        default: phase = .cleanUp
        }
        return isCreatedHere
    }

    private mutating func advance(to phase: Phase, _ look: Look) throws(ProcedureRefusal)
        -> ProcedureStep<Self>
    {
        self.phase = phase
        return try next(look)
    }

    private func message(_ text: String) -> ProcedureStep<Self> { .report(.messages([text])) }

    private func checkOriginKeyIsAbsent(_ look: Look) throws(ProcedureRefusal) {
        guard let origin = request.origin,
            case let servers = origin.serversWithKey(in: look.observed),
            !servers.isEmpty
        else { return }
        throw ProcedureRefusal(
            "the backup key of \(origin.cluster) is stored on \(servers.map(\.rawValue).abridged), which a clone's servers"
                + " must not have. Remove the clone with matriarch destroy --accept data-loss, and clone again"
        )
    }

    // MARK: - Empty servers

    private func checkCreationIsAllowed() throws(ProcedureRefusal) {
        guard !request.isDryRun else {
            throw ProcedureRefusal(
                "the cluster does not exist on its servers. Without --dry-run, it would be recreated and"
                    + " then restored from object storage")
        }
        guard request.accepted.contains(.dataLoss) else {
            throw ProcedureRefusal(
                "refused because the cluster does not exist on its servers. It has to be recreated, and"
                    + " anything that clients write before the restore finishes will be lost. To proceed,"
                    + " add --accept data-loss")
        }
    }

    /// Services may need tables that only the restore brings, so none is created yet. They stay declared, because
    /// declared roles can be members of the roles that Supabase's services bring. A service that survived keeps running.
    private static func withoutMissingServices(_ look: Look) -> Desired {
        let present = Set(
            look.observed.nodes.values.flatMap { $0.value?.containers.map(\.service) ?? [] })
        var desired = look.topology.desired
        for index in desired.services.indices where !present.contains(desired.services[index].name)
        {
            desired.services[index].nodes = []
        }
        return desired
    }

    // MARK: - The restore

    private mutating func chooseSource(_ look: Look) throws(ProcedureRefusal) -> ProcedureStep<Self>
    {
        guard let tablespaces = findings.tablespaces else {
            let questions = look.memberContainers.mapValues {
                DataCopy.hasTablespaces(in: $0.container, on: $0.node)
            }
            return .ask(Inquiry(questions) { $0.findings.tablespaces = $1 })
        }
        try Self.refuse(tablespaces)
        if let known = request.sourceWithoutListing(after: isCreatedHere ? nil : look.lastRestore) {
            source = known
        } else if let backups = findings.backups {
            let lineages = BackupState(try value(of: backups, look)).places
            source = try request.source(
                among: lineages, isNewCluster: isCreatedHere,
                wasUpgraded: look.observed.upgradeRecord != nil)
        } else {
            let question = try ProcedureRefusal.catching { try Backups.list(in: look) }
            return .ask(Inquiry(question) { $0.findings.backups = $1 })
        }
        // The listing may have taken long, and the leader may have changed meanwhile.
        phase = .flush
        return .observe
    }

    /// Tablespaces are outside of the data directory that is set aside, so the restore would overwrite them.
    private static func refuse(_ tablespaces: [MemberName: Reading<Bool>]) throws(ProcedureRefusal)
    {
        if let (name, reason) = tablespaces.compactMapValues(\.reason).min(by: { $0.key < $1.key })
        {
            throw ProcedureRefusal("could not check whether \(name) has tablespaces: \(reason)")
        }
        guard !tablespaces.values.contains(where: { $0.value == true }) else {
            throw ProcedureRefusal(
                "the cluster has tablespaces, which an in-place restore would overwrite; restore into a"
                    + " separate copy instead")
        }
    }

    private mutating func restore(_ look: Look) throws(ProcedureRefusal) -> ProcedureStep<Self> {
        guard let answer = findings.backup else {
            let question = try ProcedureRefusal.catching {
                try Backups.check(
                    request.target, in: source, backup: request.backup, of: request.origin, look)
            }
            return .ask(Inquiry(question) { $0.findings.backup = $1 })
        }
        let backup = Backups.Source(try value(of: answer, look))
        if !backup.warnings.isEmpty, !hasWarned {
            hasWarned = true
            return .report(.messages(backup.warnings))
        }
        // The check may have taken long, too.
        guard phase == .startRestore else {
            phase = .startRestore
            return .observe
        }
        // A clone has another system identifier than its origin, so `current` cannot be resolved later.
        if request.origin != nil, source == .current, let system = backup.system {
            source = .system(system)
        }
        phase = .report
        var restore = Goal.Restore(
            to: request.target, from: source, of: backup.size, backup: request.backup,
            origin: request.origin,
            isRepeated: request.accepted.contains(.repeated), in: look)
        restore.system = backup.system
        restore.isUndo = request.isUndo
        return .reach(
            ProcedureGoal(
                goal: .restored(restore), isConfirmed: isCreatedHere, isLast: request.isDryRun))
    }

    private func value(of answer: Reading<JSONValue>, _ look: Look) throws(ProcedureRefusal)
        -> JSONValue
    {
        switch answer {
        case .known(let value): return value
        case .unreachable(let reason), .notObserved(let reason):
            throw ProcedureRefusal(look.observed.redactor().redact(reason), needsDecision: false)
        }
    }

    /// Reports the indexes and the roles that need attention in the restored data.
    private mutating func report(_ look: Look) -> ProcedureStep<Self> {
        if let (node, container) = look.leader.flatMap({ look.membersThatRun[$0] }) {
            if findings.staleIndexes == nil {
                return .ask(
                    Inquiry(RestoredOrder.question(in: container, on: node)) {
                        $0.findings.staleIndexes = $1
                    })
            }
            if findings.logins == nil {
                return .ask(
                    Inquiry(CurrentLogins.report(in: container, on: node)) {
                        $0.findings.logins = $1
                    })
            }
        }
        phase = .finish
        let indexes = findings.staleIndexes.flatMap(RestoredOrder.advice).map { [$0] } ?? []
        let logins =
            findings.logins?.value ?? [
                "could not check which roles can log in to the restored database. To list them, run:"
                    + " matriarch psql … -- -c '\\du'"
            ]
        return .report(.messages(indexes + logins))
    }
}
