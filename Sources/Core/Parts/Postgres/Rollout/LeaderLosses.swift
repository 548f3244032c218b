/// What the present leader loses by a plan: replication slots that nobody declared, and rows of unlogged tables.
///
/// Patroni brings only declared slots to the next leader. On the leader it drops each other slot that nobody
/// reads. It does so after each start of Postgres, and after it made a slot itself.
struct LeaderLosses {
    private let draft: Draft
    private var situation: Situation { draft.situation }
    private let leader: MemberName?
    private let activity: PostgresActivity?
    /// By the steps so far.
    private var declared: Set<String> = []
    private var slots: Set<String> = []
    private var handsOver = false

    init(_ draft: Draft) {
        self.draft = draft
        leader = draft.situation.health.leader
        activity = draft.situation.health.leading?.activity
        for step in draft.steps { follow(step) }
    }

    private mutating func follow(_ step: Step) {
        if case .patroni(.configure(let patch)) = step.action {
            declared.formUnion(PermanentSlots.names(in: patch))
        }
        let takesItDown =
            leader.map { step.takesDown(in: situation.topology) == .postgres($0) } ?? false
        if takesItDown, !step.restartsInPlace {
            handsOver = true
            // Replicas may not have a new one by then.
            slots.formUnion(unknownSlots)
        } else if takesItDown || step.makesSlots || step.copiesLeader {
            slots.formUnion(unknownSlots.subtracting(declared).filter { !isIgnored($0) })
        }
    }

    func tell() {
        guard let leader, let activity else { return }
        if !slots.isEmpty {
            draft.advise(
                code: .slotsLost,
                "\(leader): manually created replication slots will be lost:"
                    + " \(Self.list(slots)). To keep them, first declare all of them in"
                    + " postgres.slots, and apply that change on its own")
        }
        guard handsOver else { return }
        if !movedSlots.isEmpty {
            draft.advise(
                code: .slotsLost,
                "\(leader): physical replication slots will lose their position in the"
                    + " switchover: \(Self.list(movedSlots)). Patroni 3.2 and later preserve slot positions"
            )
        }
        if !activity.unloggedTables.isEmpty {
            draft.advise(
                code: .unloggedTablesEmptied,
                "\(leader): unlogged tables will be emptied: \(Self.list(activity.unloggedTables))")
        }
    }

    /// Neither those of members nor declared ones: nobody brings them to the next leader.
    private var unknownSlots: Set<String> {
        let members = Set(situation.topology.members.map(\.name)).union(situation.live.keys)
        // Patroni keeps the slot of a member that was removed for a while.
        let prefix = Observed.slotName(situation.desired.postgres.memberPrefix) + "_"
        let known = Set(activity?.slots ?? []).filter {
            !$0.hasPrefix(prefix) || Int($0.dropFirst(prefix.count)) == nil
        }
        return known.subtracting(members.map { situation.observed.slotName(of: $0) })
            .subtracting(PermanentSlots.all(in: configuration).keys)
            // PostgreSQL brings them to its standbys itself, and Patroni leaves them alone.
            .subtracting(
                answer?.leavesFailoverSlots == true ? activity?.failoverSlots ?? [] : [])
    }

    private var movedSlots: Set<String> {
        guard answer?.keepsPhysicalSlots == false else { return [] }
        let physical = PermanentSlots.all(in: configuration).filter {
            $0.value["type"]?.string == "physical"
        }
        return Set(activity?.slots ?? []).intersection(physical.keys)
    }

    /// An entry without a name means all of a kind, which is not known here.
    private func isIgnored(_ slot: String) -> Bool {
        (configuration?["ignore_slots"]?.array ?? []).contains {
            $0["name"] == nil || $0["name"]?.string == slot
        }
    }

    private var configuration: JSONValue? { situation.observed.configuration?.value }
    private var answer: PatroniMember? { situation.health.leading?.answer }

    private static func list(_ names: some Collection<String>) -> String {
        names.sorted().prefix(5).joined(separator: ", ")
            + (names.count > 5 ? " and \(names.count - 5) more" : "")
    }
}

extension Step {
    /// Postgres goes down and comes up as what it was: its tables keep their rows.
    fileprivate var restartsInPlace: Bool {
        switch action {
        case .patroni(.restart), .patroni(.restartNow): true
        default: false
        }
    }
}

extension Observed {
    /// As Patroni names the slot of a member.
    func slotName(of member: MemberName) -> String {
        Self.slotName(patroniName(of: member).rawValue)
    }

    fileprivate static func slotName(_ name: String) -> String {
        String(name.lowercased().map { "-.".contains($0) ? "_" : $0 })
    }
}
