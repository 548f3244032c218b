@testable import Core
import Testing

@Suite("The look after an apply")
struct AfterApplyTests {
    /// "All steps succeeded, but the plan above remains … report a bug", exit code 1.
    @Test("what an apply makes possible is for the next one: nobody agreed to that pause")
    func afterwards() throws {
        let world = try converged { $0.rollout.preferredLeader = "postgres-3" }
        var options = PlanOptions()
        #expect(
            try Look(world.desired, world.secrets, world.observed, options: options).plan.steps
                .last?.id == "switchover:postgres-3")
        options.keepsLeader = true
        let plan = try Look(world.desired, world.secrets, world.observed, options: options).plan
        #expect(plan.steps == [])
        #expect(
            plan.notes == [
                .advice(
                    .preferredLeaderPending,
                    "postgres-3 is the preferred leader. The next apply switches over to"
                        + " postgres-3")
            ])
    }
}
