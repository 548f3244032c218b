@testable import Core
import Testing

/// Scaling down used to warn about the edit itself, and advised undoing it.
@Suite("An intended scale-down") struct IntendedScaleDownTests {
    private func scaledDown() throws -> World {
        var world = try converged()
        world.desired.postgres.members = []
        world.desired.postgres.replicas = 1
        return world
    }

    @Test("must raise no alarm in the plan, and must stay visible to monitoring")
    func noConcern() throws {
        let plan = try scaledDown().plan()
        #expect(plan.steps.compactMap(\.removedMember) == ["postgres-3"])
        #expect(plan.concerns.map(\.code) == [.scaleDownPending])
        let text = PlanText.render(PlanReport(plan, in: try scaledDown().look().topology))
        #expect(!text.contains("attention") && !text.contains("["), "\(text)")
    }

    @Test("must leave the member in the status until it is removed")
    func status() throws {
        let status = ClusterStatus(try scaledDown().look())
        #expect(status.members.filter { !$0.isDeclared }.map(\.name) == ["postgres-3"])
    }

    @Test("must not hide a member that Matriarch did not create")
    func foreignMember() throws {
        var world = try scaledDown()
        world.change(container: "postgres-3", on: "node-3") { $0.managedBy = nil }
        #expect(try world.plan().concerns.map(\.code) == [.memberUndeclared])
    }
}
