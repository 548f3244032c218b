import Testing

@testable import Core

@Suite("The plans of a clone") struct CloneTests {
    private func cluster(_ edits: String) throws -> RunningCluster {
        let parts = try Scenario.parts(of: ImpactTable.text(of: "cluster.yaml") + "\n---\n" + edits)
        return try #require(
            RunningCluster(JSONValue.object(parts[0]).merged(with: .object(parts[1]))))
    }

    /// Without Supabase's services in the manifest, their roles did not exist, and the plan was blocked.
    @Test("the empty cluster of a restore has the roles of Supabase, and none of its containers")
    func emptyCluster() throws {
        let cluster = try cluster(
            "postgres: { roles: { app: { memberOf: [supabase_privileged_role] } } }")
        let empty = RunningCluster.emptyServers(cluster.desired.nodes)
        let look = try Planner.propose(desired: cluster.desired, secrets: nil, observed: empty)
        var procedure = RestoreProcedure(.init(to: .latest, accepted: [.dataLoss]))
        _ = try procedure.next(look)
        guard case .reach(let goal) = try procedure.next(look), let desired = goal.desired else {
            Issue.record("the procedure does not create the cluster")
            return
        }
        let plan = try Planner.propose(desired: desired, secrets: cluster.secrets, observed: empty)
            .plan
        #expect(!plan.blockers.contains { $0.code == .roleUnknown } && !plan.steps.isEmpty)
        #expect(!plan.steps.contains { $0.id.rawValue.hasPrefix("create:storage") })
    }

    /// The plan said that the current data is kept, and the command then deleted it.
    @Test("the plan says whether the previous data is deleted", arguments: [true, false])
    func previousData(isDeclared: Bool) throws {
        let clone = try cluster(isDeclared ? "clone: {}" : "{}")
        let origin = try CloneOrigin(try cluster("name: origin").desired, for: clone.desired)
        let observed = try clone.observed(for: clone.desired)
        let look = try Planner.propose(desired: clone.desired, secrets: nil, observed: observed)
        let goal = Goal.restored(.init(to: .latest, origin: origin, isRepeated: true, in: look))
        let plan = try Planner.propose(
            desired: clone.desired, secrets: nil, observed: observed, goal: goal
        ).plan
        let causes = "\(plan.steps.flatMap(\.causes))"
        #expect(
            causes.contains("are deleted") == isDeclared
                && causes.contains("is kept in") != isDeclared)
    }
}
