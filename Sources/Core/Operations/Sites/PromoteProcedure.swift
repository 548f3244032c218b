/// `matriarch promote`: makes the standby site the primary by force, and then applies its manifest, which starts its
/// services and stops routing clients to the other site.
package struct PromoteProcedure: Procedure {
    private let isDryRun: Bool
    private var isPromoted = false

    package init(isDryRun: Bool) { self.isDryRun = isDryRun }

    package var observation: ProcedureObservation { ProcedureObservation(goal: .sitePromoted) }
    package var startsMembers: Bool { false }

    package mutating func next(_ look: Look) throws(ProcedureRefusal) -> ProcedureStep<Self> {
        guard look.topology.desired.hasOtherSite else {
            throw ProcedureRefusal(
                "the manifest declares no other site (docs/setup/sites.md). To promote a replica, run: matriarch switchover"
            )
        }
        if isPromoted {
            return .reach(ProcedureGoal(goal: .manifest, withheld: [.dataLoss], isLast: true))
        }
        isPromoted = true
        return .reach(ProcedureGoal(goal: .sitePromoted, isLast: isDryRun))
    }
}
