@testable import Core
import Synchronization
import Testing

@Suite("What a step holds")
struct HoldTests {
    /// Two poolers, and a command that ends as a test says. It keeps what was done, in order.
    private final class World: NodeShell, WebClient, NodeHolder, ReadingSource, EffectSource,
        Timekeeper
    {
        struct State {
            var deeds: [String] = []
            var held: Set<NodeName> = []
            /// Holds that fail.
            var refusing: Set<NodeName> = []
            /// What is said of holds with an end of their own.
            var isOver = true
            var now = Duration.zero
        }
        let state = Mutex(State())
        let outcome: Result<Int32, NoAnswer>
        /// What the world says to `Bench.judge`.
        let said: [String: String]
        /// Done while the command runs.
        let meanwhile: @Sendable (World) async -> Void

        init(
            _ outcome: Result<Int32, NoAnswer> = .success(0), said: [String: String] = [:],
            meanwhile: @escaping @Sendable (World) async -> Void = { _ in }
        ) {
            self.outcome = outcome
            self.said = said
            self.meanwhile = meanwhile
        }

        var deeds: [String] { state.withLock { $0.deeds } }
        func sees(_ deed: String) async { while !deeds.contains(deed) { await Task.yield() } }
        func did(_ deed: String) { state.withLock { $0.deeds.append(deed) } }

        var now: Duration { state.withLock { $0.now } }
        func passTime() { state.withLock { $0.now += .seconds(3600) } }
        func sleep(for duration: Duration) async {
            if duration == Self.attempt { did("rest") }
            await Task.yield()
        }
        /// What it takes to fail.
        static let attempt = Duration.seconds(3)

        func refresh(_ observed: Observed, _ needs: Set<ReadingNeed>) async -> Observed { observed }
        func complete(_ needs: Set<ReadingNeed>, knowing _: Observed) -> Set<ReadingNeed> { needs }
        func effects(of action: Action, seeing _: Observed) throws(MissingFact) -> [Effect] {
            [.command(Command("act", Script("act", limit: .seconds(60))), on: "n1")]
        }
        func ask(_ query: Query, on node: NodeName) async throws(NoAnswer) -> CommandResult {
            CommandResult(status: .exited(state.withLock { $0.isOver } ? 0 : 1))
        }
        func perform(_ command: Command, on _: NodeName) async throws(NoAnswer) -> CommandResult {
            did("act, \(state.withLock { $0.held.count }) held")
            await meanwhile(self)
            return CommandResult(status: .exited(try outcome.get()))
        }
        func get(_ url: WebAddress, limit: Duration) async throws(NoAnswer) -> WebAnswer {
            WebAnswer(status: 200, body: [])
        }
        func send(
            _ request: WebRequest, limit: Duration
        ) async throws(NoAnswer) -> WebAnswer { WebAnswer(status: 200, body: []) }

        func hold(
            _ command: Command, on node: NodeName, beat: Duration
        ) async throws(NoAnswer) -> NodeHold {
            let isRefused = state.withLock { state in
                guard state.refusing.remove(node) == nil else {
                    state.now += Self.attempt
                    return true
                }
                state.held.insert(node)
                return false
            }
            if isRefused {
                return .ended(CommandResult(status: .exited(1), errors: Array("busy".utf8)))
            }
            return .held(Held(node: node, world: self))
        }

        struct Held: HeldNode {
            let node: NodeName
            let world: World
            var firstLine: String { "held" }
            func isAlive() async -> Bool { world.state.withLock { $0.held.contains(node) } }
            func release() async {
                world.state.withLock { state in
                    guard state.held.remove(node) != nil, state.held.isEmpty else { return }
                    state.deeds.append("let go")
                }
            }
        }
    }

    private func drive(
        _ world: World, limit: Duration = .seconds(60), before next: [Step] = [],
        end: Hold.End? = nil, attempts: Int? = nil,
        interrupts: AsyncStream<Void> = AsyncStream { $0.finish() },
        withdrawals: AsyncStream<String> = AsyncStream { $0.finish() }
    ) async -> StepOutcome? {
        var first = step("a", .pull("spilo:1", on: "n1"), done: .leads("pg-2"), limit: limit)
        first.holds = (["n1", "n2"] as [NodeName]).map {
            var hold = Hold("clients wait", on: $0, take: "x", release: "y")
            (hold.end, hold.attempts) = (end, attempts)
            return hold
        }
        let driver = Driver(
            shell: world, web: world, holder: world, time: world, readings: world, effects: world
        ) { event in
            switch event {
            case .stepWaiting(_, let reason): world.did(reason)
            case .holdLost(_, let reason): world.did(reason)
            case .stepFinished: world.did("end")
            case .interruptReceived, .withdrawn: world.did("stop")
            default: break
            }
        }
        let run = Run(
            plan: Plan(cluster: "c", steps: [first] + next), topology: Bench.topology,
            judge: Bench.judge)
        let observed = Observed(
            configuration: .known(.object(world.said.mapValues { .string($0) })))
        return await driver.drive(
            run, observed: observed, interrupts: interrupts, withdrawals: withdrawals
        ).steps.first?.outcome
    }

    @Test("is taken right before its act, and let go at its end, however that comes")
    func endings() async {
        let starting = ["leads": "notYet:it starts"]
        let late = "not done within 0s: it starts"
        let lost = "act on n1: the outcome is unknown: cut"
        for (world, limit, outcome) in [
            (World(), .seconds(60), .succeeded),
            (World(.success(1)), .seconds(60), .failed("act on n1: exit status 1")),
            (World(said: starting), .zero, .failed(late)),
            (
                World(.failure(.unknownOutcome("cut")), said: starting), .zero,
                .unknown("\(lost); \(late)")
            ),
        ] as [(World, Duration, StepOutcome)] {
            #expect(await drive(world, limit: limit) == outcome)
            #expect(world.deeds == ["act, 2 held", "end", "let go"])
        }
    }

    @Test("is let go before the next step begins")
    func next() async {
        let world = World()
        _ = await drive(world, before: [step("b", .task(PrepareDatabase()), after: ["a"])])
        #expect(world.deeds == ["act, 2 held", "end", "let go", "act, 0 held", "end"])
    }

    @Test("stays held while an act of unknown outcome is repeated")
    func repeated() async {
        let world = World(
            .failure(.unknownOutcome("cut")), said: ["leads": "notYet:it starts"],
            meanwhile: { if $0.deeds.count > 1 { $0.passTime() } })
        _ = await drive(world)
        #expect(world.deeds == ["act, 2 held", "act, 2 held", "end", "let go"])
    }

    @Test("is let go once a step ends that was asked to, or lost its lock")
    func stopped() async {
        let (interrupts, interrupt) = AsyncStream.makeStream(of: Void.self)
        var world = World { world in
            interrupt.yield()
            await world.sees("stop")
        }
        #expect(await drive(world, interrupts: interrupts) == .succeeded)
        #expect(world.deeds == ["act, 2 held", "stop", "end", "let go"])

        let (withdrawals, withdrawal) = AsyncStream.makeStream(of: String.self)
        world = World { world in
            withdrawal.yield("the lock was lost")
            await world.sees("stop")
        }
        #expect(await drive(world, withdrawals: withdrawals) == .succeeded)
        #expect(world.deeds == ["act, 2 held", "stop", "end", "let go"])
    }

    @Test("is let go before the end of an act that nobody waits for any more")
    func abandoned() async {
        let (interrupts, interrupt) = AsyncStream.makeStream(of: Void.self)
        let world = World { world in
            interrupt.yield()
            interrupt.yield()
            await world.sees("let go")
        }
        let outcome = await drive(world, interrupts: interrupts)
        #expect(outcome == .unknown("it was still running when Matriarch stopped waiting"))
        #expect(world.deeds == ["act, 2 held", "stop", "let go"])
    }

    /// Whoever waited for nothing goes on for as long before the next attempt.
    @Test("keeps the act from starting until all of it is held")
    func refused() async {
        let world = World()
        world.state.withLock { $0.refusing = ["n2"] }
        #expect(await drive(world) == .succeeded)
        #expect(
            world.deeds == [
                "let go", "rest", "clients wait (n2): not possible yet: busy",
                "act, 2 held", "end", "let go",
            ])
    }

    @Test("is left out after as many vain attempts as it is worth, which is told")
    func givenUp() async {
        let world = World()
        world.state.withLock { $0.refusing = ["n2"] }
        #expect(await drive(world, attempts: 1) == .succeeded)
        let reason = "clients wait (n2): not possible yet: busy"
        #expect(
            world.deeds == [
                "let go", "rest", "\(reason). The step continues without it",
                "checking the preconditions again",
                "act, 0 held", "end",
            ])
    }

    @Test("ends whoever is in the way only at the last of its attempts")
    func lastResort() {
        var hold = Hold("clients wait", on: "n1", take: "x", release: "y")
        hold.attempts = 3
        hold.lastResort = Hold("clients wait", on: "n1", take: "z", release: "y").command
        #expect((0..<3).map { hold.command(after: $0) == hold.lastResort } == [false, false, true])
    }

    @Test("is let go once its own end has come, or its longest time is over")
    func ownEnd() async {
        let end = Hold.End(
            query: Query(Script("look", limit: .seconds(5))), longest: .seconds(45))
        var world = World { await $0.sees("let go") }
        #expect(await drive(world, end: end) == .succeeded)
        #expect(world.deeds == ["act, 2 held", "let go", "end"])

        world = World { world in
            world.passTime()
            await world.sees("let go")
        }
        world.state.withLock { $0.isOver = false }
        #expect(await drive(world, end: end) == .succeeded)
        #expect(world.deeds == ["act, 2 held", "let go", "end"])
    }

    @Test("is let go where the act could not start, while its guards are waited for")
    func notStarted() async {
        let world = World(.failure(.unreachable("no route")))
        _ = await drive(world, limit: .zero)
        #expect(world.deeds == ["act, 2 held", "let go", "end"])
    }

    @Test("is told once when it is lost, and the step goes on")
    func lost() async {
        let told = "clients wait (n1): no longer held"
        let world = World { world in
            _ = world.state.withLock { $0.held.remove("n1") }
            await world.sees(told)
        }
        #expect(await drive(world) == .succeeded)
        #expect(world.deeds == ["act, 2 held", told, "end", "let go"])
    }
}
