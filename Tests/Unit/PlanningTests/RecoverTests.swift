@testable import Core
import Testing

@Suite("The way back where nothing comes back by itself")
struct RecoverTests {
    private let chosen = Goal.ChosenData(timeline: 1, end: 0x901_48A0, newest: 2)

    private func splitBrain() throws -> World {
        var world = try converged()
        world.change("postgres-2") { $0.role = .leader }
        return world
    }

    /// It led with the rows of another member, whose timeline it found in the archive.
    @Test("the kept one recovers by its own log before Patroni starts it, and is checked then")
    func ownTimeline() throws {
        let world = try splitBrain()
        var copied = chosen
        (copied.isCopied, copied.size) = (true, ByteCount.mebibytes(2048))
        let goal = Goal.recovered("postgres-1", as: copied, keepingAside: ["postgres-2"])
        let look = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed, goal: goal)
        let steps = Dictionary(uniqueKeysWithValues: look.plan.steps.map { ($0.id, $0) })
        let recovery = try #require(steps["recover:postgres-1"])
        #expect(
            recovery.causes.map(\.description) == [
                "it continues from its own data, ignoring what other members have written since",
                "its data is first copied to data.aside-… (2.0 GiB)",
            ])
        for (id, words) in [
            ("recover:postgres-1", "begin 1 0/90148A0 2 copy"),
            ("check:postgres-1", "check 1 0/90148A0"),
        ] {
            let action = try #require(steps[StepID(id)]).action
            let effects = try ActionEffects(look.blueprint).effects(
                of: action, seeing: world.observed)
            guard case .command(let command, on: "node-1")? = effects.first else {
                Issue.record("no command: \(effects)")
                continue
            }
            #expect(command.script.text.hasSuffix(" sh \(words)\n"), "\(id)")
        }
    }

    @Test("who no longer leads alone is compared first: nobody starts with data that nobody saw")
    func notCompared() throws {
        let plan = try splitBrain().plan(
            for: .recovered("postgres-1", keepingAside: ["postgres-2"]))
        #expect(plan.blockers.map(\.remedy) == ["Run matriarch recover again to compare them."])
        #expect(plan.steps.isEmpty)
    }

    @Test("a member that would have to follow another one's timeline is not waited for")
    func otherTimeline() throws {
        var world = try converged()
        for name in world.observed.members.keys {
            world.observed.members[name] = .unreachable("connection refused")
        }
        var activity = PostgresActivity()
        activity.complaint = "requested timeline 12 is not a child of this server's history"
        world.observed.activity = ["postgres-1": .known(activity)]
        let progress = Rules.isMet(
            .leadsFirst("postgres-1"), topology: try world.look().topology,
            observed: world.observed)
        guard case .failing(let reason, patience: .zero) = progress else {
            Issue.record("\(progress)")
            return
        }
        #expect(reason.hasSuffix("matriarch recover --keep postgres-1"))
    }
}
