/// Unlogged tables and replication slots whose loss needs no consent: `postgres.disposable`.
package struct Disposable: Hashable, Sendable {
    /// Patterns with `*` and `?`, for `DATABASE.SCHEMA.TABLE` and for the names of slots.
    var tables: [String] = []
    var slots: [String] = []

    /// Supabase's Realtime creates its slots again. A migration has its own hazard for a leader change.
    private static let ownSlots =
        ["supabase_realtime_*replication_slot*"]
        + [Migration.rollbackSlot["name"]?.string].compactMap(\.self)

    func covers(table: String) -> Bool { tables.contains { Pattern.matches($0.utf8, table.utf8) } }

    func covers(slot: String) -> Bool {
        (slots + Self.ownSlots).contains { Pattern.matches($0.utf8, slot.utf8) }
    }
}

/// What only the leader has, and is lost when another member is promoted (S6): the rows of unlogged tables, and the
/// replication slots that Patroni does not carry over. Plans, their guard and `verify --failover` all ask here.
struct LeaderOnlyData: Equatable, Sendable {
    /// As `DATABASE.SCHEMA.TABLE`.
    private(set) var tables: Set<String> = []
    private(set) var slots: Set<String> = []
    /// Declared physical slots, which Patroni before 3.2 creates again at the new leader's position.
    private(set) var slotPositions: Set<String> = []
    /// Why the leader may have more than is listed.
    private(set) var gap: String?

    /// Empty if the member was not asked.
    init(of leader: MemberName?, _ topology: Topology, _ health: ClusterHealth) {
        let observed = health.observed
        guard let leader, let reading = observed.activity?[leader] else { return }
        let disposable = topology.desired.postgres.disposable
        let coversAllTables = disposable.tables.contains("*")
        guard let activity = reading.value, activity.isKnown else {
            if !coversAllTables || !disposable.slots.contains("*") {
                gap = "PostgreSQL on \(leader) could not be queried"
            }
            return
        }
        if activity.hasUnlistedTables == true, !coversAllTables {
            gap = "not all unlogged tables of \(leader) could be listed"
        }
        tables = Set(activity.unloggedTables.filter { !disposable.covers(table: $0) })
        let answer = health[leader].answer
        let permanent = PermanentSlots.all(in: observed.configuration?.value)
        let others = Self.slotsOfOthers(activity, topology, observed)
            .subtracting(observed.members.keys.map { observed.slotName(of: $0) })
            .filter { !disposable.covers(slot: $0) }
        slots = others.subtracting(permanent.keys)
            // PostgreSQL brings these to its standbys itself, and Patroni leaves them alone.
            .subtracting(answer?.leavesFailoverSlots == true ? activity.failoverSlots : [])
        if answer?.keepsPhysicalSlots == false {
            slotPositions = others.filter { permanent[$0]?["type"]?.string == "physical" }
        }
    }

    /// A leader's slots, without those of the declared members. Patroni keeps a removed member's slot for a while.
    static func slotsOfOthers(
        _ activity: PostgresActivity, _ topology: Topology, _ observed: Observed
    ) -> Set<String> {
        let prefix = Observed.slotName(topology.desired.postgres.memberPrefix) + "_"
        return Set(activity.slots)
            .filter { !$0.hasPrefix(prefix) || Int($0.dropFirst(prefix.count)) == nil }
            .subtracting(topology.members.map { observed.slotName(of: $0.name) })
    }

    /// The tables and slots together. Only the names of tables have dots.
    var names: Set<String> { tables.union(slots).union(slotPositions) }

    /// One clause for each loss of a leader change.
    var losses: [String] {
        func clause(_ names: Set<String>, _ text: String) -> String? {
            names.isEmpty ? nil : "\(text): \(Self.list(names))"
        }
        return [
            clause(tables, "unlogged tables are emptied"), Self.loss(ofSlots: slots),
            clause(slotPositions, "replication slots lose their position"),
            gap.map { "unlogged rows and replication slots may be lost, because \($0)" },
        ].compactMap(\.self)
    }

    static func loss(ofSlots slots: Set<String>) -> String? {
        slots.isEmpty ? nil : "replication slots are lost: \(list(slots))"
    }

    private static func list(_ names: Set<String>) -> String {
        names.sorted().prefix(20).joined(separator: ", ")
            + (names.count > 20 ? " and \(names.count - 20) more" : "")
    }
}

extension Rules {
    /// The leader has gained no unlogged rows and no slot since the plan was made.
    func losesOnly(_ known: [String], on leader: MemberName) -> Verdict {
        let data = LeaderOnlyData(of: leader, topology, health)
        let added = data.names.subtracting(known).sorted()
        guard added.isEmpty else {
            return .refused(
                "the plan does not list the loss of \(added.abridged), which only \(leader) has."
                    + " Run the command again to see the current plan")
        }
        return data.gap.map {
            .failing(
                "it is unknown what this step would lose, because \($0). Run the command again",
                patience: .seconds(60))
        } ?? .holds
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
