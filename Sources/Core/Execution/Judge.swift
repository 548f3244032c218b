/// The rules that a run obeys, as functions of fresh readings.
package struct Judge: Sendable {
    package var check: @Sendable (Guard, Observed) -> Verdict
    package var progress: @Sendable (Condition, Observed) -> Verdict
    /// Why a condition that is not met cannot become true any more, given whether the action is known to have finished.
    var deadEnd: @Sendable (Condition, _ isConfirmed: Bool, Observed) -> String? = { _, _, _ in nil
    }
    /// What else tells why it is not met, once that takes long.
    var reasonNeeds: @Sendable (Condition) -> Set<ReadingNeed> = { _ in [] }
    /// What an action's effects are built from.
    package var actionNeeds: @Sendable (Action) -> Set<ReadingNeed>
    /// What tells whether members work on their data, and whether one does that a condition waits for: a
    /// step that has run out of time is not given up then.
    var workNeeds: Set<ReadingNeed> = []
    var isAtWork: @Sendable (Condition, Observed) -> Bool = { _, _ in false }
    /// Whether etcd's quorum is lost by these readings, so that steps that bring it back take nothing away.
    package var isLost: @Sendable (Observed) -> Bool = { _ in false }
}

extension Judge {
    /// The oath's own rules over a placed cluster.
    package init(_ topology: Topology) {
        self.init(
            check: { Rules.check($0, topology: topology, observed: $1) },
            progress: { Rules.isMet($0, topology: topology, observed: $1) },
            deadEnd: {
                Rules(topology: topology, health: ClusterHealth($2)).deadEnd(
                    of: $0, isConfirmed: $1)
            },
            reasonNeeds: {
                if case .leads = $0 { return [.vitals] }
                return $0.member.map { [.vitalsOf($0)] } ?? []
            },
            actionNeeds: { $0.traits(in: topology).reads },
            workNeeds: Set(topology.members.map { .node($0.node) }),
            isAtWork: { condition, observed in
                let health = ClusterHealth(observed)
                return topology.members.map(\.name).contains {
                    condition.waits(for: $0) && health[$0].isAtWork
                }
            },
            isLost: { Rules.isEtcdLost($0) })
    }
}

extension Condition {
    /// Whether it cannot be met before the member is done with its data.
    fileprivate func waits(for member: MemberName) -> Bool {
        // The old leader writes its checkpoint, and the others attach to the new one.
        if case .leads = self { return true }
        return self.member == member
    }

    /// Whose state it is about.
    fileprivate var member: MemberName? {
        switch self {
        case .streaming(let name, _), .memberHealthy(let name, _), .noPendingRestart(let name, _),
            .restarted(let name, _, _), .leadsFirst(let name), .memberServes(let name):
            name
        default: nil
        }
    }
}
