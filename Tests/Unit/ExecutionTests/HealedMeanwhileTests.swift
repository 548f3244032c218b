@testable import Core
import Testing

/// A member that was to be recreated because it ailed, and has healed since the plan.
@Suite struct HealedMeanwhileTests {
    private func outcome(_ causes: [Cause]) -> RunOutcome? {
        var recreation = step("a", .member(.recreate, "pg-2"), guards: [.clusterSettled])
        recreation.causes = causes
        var bench = Bench([recreation])
        bench.read("a", ["clusterSettled": "unneeded:pg-2 is healthy again"])
        #expect(bench.acts.isEmpty)
        return bench.report?.outcome
    }

    /// Simulated (71625): its new image was told as done.
    @Test("must not be told as changed when nothing was done to it")
    func changed() {
        #expect(outcome([.broken("it is running")]) == .completed)
        #expect(
            outcome([.field("image", from: "spilo:1", to: "spilo:2"), .broken("it is running")])
                == .stopped(
                    "a: pg-2 is healthy again, so nothing was done. The change is still pending: run"
                        + " plan again"))
    }
}
