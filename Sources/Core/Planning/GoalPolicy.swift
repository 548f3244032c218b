/// How shared code treats a goal. `Goal.policy` is the only place that distinguishes goals for that purpose.
package struct GoalPolicy: Sendable {
    /// The checks and reports that the planner adds to the goal's own steps.
    enum Check: CaseIterable, Sendable {
        /// Blocks if servers disagree about the members, or share a network, a service or a machine.
        case servers
        /// Reports the cluster's health, and advice for the steps. Their impact is assessed for every goal (S18).
        case health
    }

    /// The secrets that the goal's steps need.
    package enum SecretUse: Sendable { case none, authority, all }

    /// The servers on which the goal starts containers. Their due certificates are renewed first.
    enum Starts: Sendable { case nothing, server(NodeName), everything }

    var whileUnfinished: UnfinishedWork.Policy
    var starts: Starts
    /// Whether the goal brings the whole cluster to its manifest, so that any remaining problem is a failure.
    package var appliesManifest = false
    package var secrets = SecretUse.none
    var checks = Set(Check.allCases)
    /// The hazards that asking for the goal accepts.
    package var accepts: Set<Hazard> = []
    /// Whether the goal deletes the history. The user confirms it by typing the cluster's name.
    package var removesCluster = false
    /// Whether the goal decides about all of the data, so that what only the leader has needs no consent of its own.
    var replacesData = false
    /// What is observed in addition to the usual questions.
    var needs: Set<ReadingNeed> = []
    /// Whether a server in maintenance is treated as if it had not been observed.
    var leavesAlone: @Sendable (NodeName) -> Bool = { _ in false }
    /// The command that continues an interrupted run; `nil` for `apply`.
    var resumingCommand: String?
}

extension Goal {
    package var policy: GoalPolicy {
        switch self {
        case .manifest:
            GoalPolicy(
                whileUnfinished: .init(
                    upgrade: .proceed, migration: .askBeforeSwitchover, restore: .ask),
                starts: .nothing,
                appliesManifest: true, secrets: .all,
                needs: [.catalog, .logins, .upgrade(isRequired: false)],
                leavesAlone: { _ in true })
        case .leader, .successor, .restarted:
            GoalPolicy(
                whileUnfinished: .init(
                    upgrade: .askBeforeSwitchover, migration: .askBeforeSwitchover, restore: .ask),
                starts: .nothing)
        case .rebuilt:
            GoalPolicy(
                whileUnfinished: .init(upgrade: .ask, migration: .proceed, restore: .ask),
                starts: .nothing)
        case .etcdRebuilt(_, let node, _):
            GoalPolicy(whileUnfinished: .proceed, starts: .server(node))
        case .paused: GoalPolicy(whileUnfinished: .proceed, starts: .nothing)
        case .inMaintenance:
            GoalPolicy(
                whileUnfinished: .init(
                    upgrade: .refuse, migration: .askBeforeSwitchover, restore: .refuse),
                starts: .nothing)
        case .working(let node):
            GoalPolicy(
                whileUnfinished: .init(upgrade: .proceed, migration: .proceed, restore: .ask),
                starts: node.map { .server($0) } ?? .everything)
        case .stopped:
            GoalPolicy(
                whileUnfinished: .init(upgrade: .proceed, migration: .ask, restore: .proceed),
                starts: .nothing, accepts: [.outage])
        case .etcdFounded: GoalPolicy(whileUnfinished: .proceed, starts: .everything)
        // These four may be the only way out of a procedure that cannot be finished, so they never refuse.
        case .recovered:
            GoalPolicy(
                whileUnfinished: .init(upgrade: .ask, migration: .ask, restore: .ask),
                starts: .everything, accepts: [.outage])
        case .restored:
            GoalPolicy(
                whileUnfinished: .init(upgrade: .ask, migration: .ask, restore: .proceed),
                starts: .everything, accepts: [.outage], replacesData: true,
                resumingCommand: "the same restore")
        case .restoreUndone:
            GoalPolicy(
                whileUnfinished: .init(upgrade: .ask, migration: .ask, restore: .proceed),
                starts: .everything, accepts: [.outage], replacesData: true,
                needs: [.upgrade(isRequired: true)],
                resumingCommand: "restore --undo")
        case .upgradeUndone:
            GoalPolicy(
                whileUnfinished: .init(upgrade: .proceed, migration: .ask, restore: .ask),
                starts: .everything, accepts: [.outage], replacesData: true,
                needs: [.upgrade(isRequired: true)])
        case .sitePromoted:
            GoalPolicy(
                whileUnfinished: .proceed, starts: .nothing, checks: [.servers],
                resumingCommand: "promote")
        case .migration(let goal):
            GoalPolicy(
                whileUnfinished: .init(upgrade: .ask, migration: .proceed, restore: .ask),
                starts: .nothing, needs: [.migration(goal.request)])
        case .prepared(let setup):
            GoalPolicy(whileUnfinished: .proceed, starts: .nothing, needs: [.setup(setup)])
        case .certificatesRenewed(let included, _):
            GoalPolicy(
                whileUnfinished: .proceed, starts: .nothing, secrets: .authority,
                checks: [.health],
                leavesAlone: { !included.contains($0) }, resumingCommand: "renew")
        case .destroyed:
            GoalPolicy(
                whileUnfinished: .init(upgrade: .ask, migration: .refuseWithLeader, restore: .ask),
                starts: .nothing, checks: [.servers],
                accepts: [.outage], removesCluster: true, replacesData: true, needs: [.remnants],
                resumingCommand: "destroy")
        }
    }
}

extension GoalPolicy.Starts {
    func nodes(of desired: Desired) -> [NodeName] {
        switch self {
        case .nothing: []
        case .server(let name): [name]
        case .everything: desired.nodes.map(\.name)
        }
    }
}
