/// A whole copy of the leader's data, made by the leader itself.
package struct MakeBackup: Action.Task {
    /// Data may take a day to send.
    static let limit = Duration.seconds(86_400)
    /// Until it is in the store. Else it goes on by itself after some minutes: nobody else can work on the
    /// cluster meanwhile.
    var isWaitedFor = false

    package var json: JSONValue { .term("backup", verb: "make") }

    func traits(in topology: Topology) -> Traits {
        Traits(
            reads: topology.everywhere.union([.patroni]),
            words: Words(.add, "backup", "create"))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(try facts.leader())
        let command = try Self.command(in: place.container.id, isWaitedFor: isWaitedFor)
        return [.command(command, on: place.node)]
    }

    /// Who makes one that a person asks for: a replica that streams, if the manifest wants that.
    package static func maker(in look: Look, beside leader: MemberName) -> MemberName {
        guard look.topology.desired.components[Backups.self]?.isMadeByReplica == true else {
            return leader
        }
        return look.membersThatRun.keys.sorted().first { $0 != leader && look.health.isHealthy($0) }
            ?? leader
    }

    /// - Parameter container: of the member that makes it.
    package static func command(
        in container: String, isWaitedFor: Bool = true
    ) throws(UnquotableText) -> Command {
        let script = try Backups.call(isWaitedFor ? "backup wait" : "backup begin", in: container)
        return Command("create a backup", preluded: script, limit: Self.limit)
    }
}

extension Backups {
    /// A cluster has a backup as soon as it can have one.
    package static func plan(_ draft: Draft, at moment: PlanMoment) {
        guard moment == .afterMembers else { return }
        let situation = draft.situation
        defer { tell(draft) }
        guard let backups = situation.desired.components[Self.self] else { return }
        backups.judgeEncryption(draft)
        backups.refuseEmptyAuthorities(draft)
        warnAboutUploads(draft)
        if situation.changesBackupKey {
            // A member that keeps the old key could not read the WAL that the others archive.
            _ = draft.isEverythingSeen(["backups.encryption"], before: "the encryption key changes")
        }
        let hasLeader = situation.health.leader != nil || !draft.created.isEmpty
        let isForKey = hasLeader && situation.lacksBackupWithCurrentKey
        let cause =
            isForKey ? .missing("no backup has the new encryption setting") : causeOfBackup(draft)
        guard situation.unknownNodes.isEmpty, !situation.desired.isStandbySite, let cause else {
            return
        }
        draft.add(
            "backup", isForKey ? .task(BackUpWithNewKey()) : .task(MakeBackup()), because: [cause],
            after: draft.prepared + draft.etcd + draft.created + draft.lastTakenDown
                + draft.configured, guards: [.clusterSettled],
            done: .commandSucceeded, limit: MakeBackup.limit)
    }

    /// Warns once, in the plan that first brings backups and Supabase's Storage together.
    private static func warnAboutUploads(_ draft: Draft) {
        let situation = draft.situation
        guard let storage = situation.desired.service(.storage),
            storage.environment["STORAGE_BACKEND"] == "file",
            isFirst(draft)
                || !situation.present.contains(where: { $0.address.service == storage.name })
        else { return }
        draft.advise(
            code: .uploadsNotBackedUp,
            "backups do not include the files that are uploaded to Storage, which exist only on"
                + " \(storage.nodes.map(\.rawValue).abridged). Back up its volume separately, or use its S3 backend"
        )
    }

    /// The newest one may be of data that was not kept, and a restore from it leads elsewhere.
    package static func completeRecovery(
        _ draft: Draft, of leader: PlacedMember, after: [StepID]
    ) {
        let situation = draft.situation
        guard situation.desired.components[Self.self] != nil, !situation.desired.isStandbySite,
            situation.observed.container(leader.address).map(hasProgram) == true
        else { return }
        draft.add(
            "backup", .task(MakeBackup()),
            because: [.topology("older backups may contain data that the recovery discarded")],
            after: after, done: .commandSucceeded, limit: MakeBackup.limit)
    }

    private static func causeOfBackup(_ draft: Draft) -> Cause? {
        let situation = draft.situation
        if isFirst(draft) {
            if situation.health.leader == nil, !situation.isFirstStart {
                return .missing("without a leader, it is unknown whether the data has a backup")
            }
            if situation.observed.backups?.isContested == true {
                return .broken("object storage has a newer timeline than the leader's")
            }
            return situation.observed.backups?.gap == nil
                ? .missing("there is no backup of the current data")
                : .broken("the WAL archive has a gap, and older backups cannot be restored past it")
        }
        guard let leader = situation.health.leader, let node = draft.topology.member(leader)?.node,
            let old = situation.node(node)?.settings(in: settingsPath),
            let new = situation.blueprint.settings(in: settingsPath, on: node),
            !StoreSettings.locations(in: new).allSatisfy(StoreSettings.locations(in: old).contains)
        else { return nil }
        return .missing("the new storage location has no backup of the current data")
    }

    private static func isFirst(_ draft: Draft) -> Bool {
        let situation = draft.situation
        if let state = situation.observed.backups { return state.lacksCopy }
        guard let leader = situation.health.leader else { return !draft.created.isEmpty }
        // One that has the program and says nothing may have made one.
        return situation.container(of: leader).map { !hasProgram($0) } ?? false
    }
}
