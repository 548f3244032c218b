@testable import Core
import Testing

@Suite("The fence") struct FenceTests {
    /// A cluster that was applied with `fence: false`, after that line was removed.
    private func unfenced() throws -> World {
        var world = World.three { $0.postgres.fence = false }
        try world.observeConverged()
        world.desired.postgres.fence = nil
        return world
    }

    private func written(by plan: Plan, on node: NodeName) -> [String] {
        plan.steps.flatMap { step -> [String] in
            if case .files(.write, let paths, node) = step.action { paths } else { [] }
        }
    }

    private func recreated(by plan: Plan) -> Set<String> {
        Set(plan.steps.map(\.id.rawValue).filter { $0.hasPrefix("recreate:") })
    }

    /// The plan was empty, although verify reported the missing fence.
    @Test("is the default for running members too")
    func runningMembers() throws {
        let world = try unfenced()
        let plan = try world.plan()
        #expect(recreated(by: plan).count == 3)
        #expect(written(by: plan, on: "node-2") == ["compose.yaml", "fence/run"])
        let step = try #require(plan.steps.first { $0.id == "recreate:postgres-2" })
        #expect(step.causes == [.field("fence", from: "off", to: "on")] && step.impacts == [])
        let check = try #require(try world.look().fenceCheck)
        #expect(check.verdict == .broken)
        #expect(check.measured == "no fence on postgres-1, postgres-2, postgres-3")
        #expect(check.remedy == "run matriarch apply, which recreates those members one at a time")
    }

    @Test("is added to members that were created manually only if it is declared")
    func adoptedMembers() throws {
        var world = try unfenced()
        for index in 1...3 {
            world.change(container: ServiceName("postgres-\(index)"), on: NodeName("node-\(index)"))
            {
                $0.managedBy = nil
            }
        }
        #expect(try recreated(by: world.plan()).isEmpty)
        world.desired.postgres.fence = true
        #expect(try recreated(by: world.plan()).count == 3)
    }

    @Test("stays on the last member unless it is switched off, because removing it is an outage")
    func lastMember() throws {
        var world = try converged()
        world.desired.postgres.replicas = 0
        world.desired.postgres.members.removeAll { $0.name != "postgres-1" }
        #expect(try recreated(by: world.plan()).isEmpty)
        #expect(try world.look().topology.mountsFence)
        world.desired.postgres.fence = false
        #expect(try !world.look().topology.mountsFence)
    }

    /// A cluster with one member, which was applied with this value of `postgres.fence` and now omits the key.
    private func single(appliedWith fence: Bool?) throws -> World {
        var world = World.three {
            $0.postgres.replicas = 0
            $0.postgres.members.removeAll { $0.name != "postgres-1" }
            $0.postgres.fence = fence
        }
        try world.observeConverged()
        world.desired.postgres.fence = nil
        return world
    }

    @Test("is mounted in a single member, which is not recreated for another program")
    func singleMember() throws {
        var world = try single(appliedWith: nil)
        let member = ContainerAddress("postgres-1", on: "node-1")
        #expect(world.observed.container(member)?.mounts.hasFence == true)
        world.observed.activity = [
            "postgres-1": .known(PostgresActivity(isKnown: true, fenceProgram: "0"))
        ]
        #expect(try world.plan().steps.isEmpty)
        world.desired.postgres.fence = true
        #expect(try recreated(by: world.plan()) == ["recreate:postgres-1"])
    }

    @Test("reaches an existing single member with its first replica, and without an outage")
    func growth() throws {
        var world = try single(appliedWith: false)
        #expect(try world.plan().steps.isEmpty)
        #expect(try world.look().fenceCheck == nil)
        world.desired = World.three().desired
        let plan = try world.plan()
        let step = try #require(plan.steps.first { $0.id == "recreate:postgres-1" })
        #expect(step.causes.contains(.field("fence", from: "off", to: "on")))
        #expect(plan.steps.allSatisfy { !$0.hazards.contains(.outage) })
    }

    @Test("takes its program along when it is removed")
    func removal() throws {
        var world = try converged()
        world.desired.postgres.fence = false
        let steps = try world.plan().steps
        #expect(
            steps.last { $0.id == "remove-files:node-2" }?.action
                == .files(.remove, [Fence.path], on: "node-2"))
    }

    @Test("gets its program back, without which the container cannot start")
    func deletedProgram() throws {
        var world = try converged()
        world.change("node-2") { (server: inout ObservedNode) in server.files[Fence.path] = nil }
        let plan = try world.plan()
        #expect(plan.steps.count == 1)
        #expect(written(by: plan, on: "node-2") == ["fence/run"])
    }

    /// Any content of the file counted as current.
    @Test("gets the current program, and a member that has mounted another one is recreated")
    func otherProgram() throws {
        var world = try converged()
        func mount(_ digest: String) {
            world.observed.activity = [
                "postgres-2": .known(PostgresActivity(isKnown: true, fenceProgram: digest))
            ]
        }
        mount(Fence.digest)
        world.change("node-2") { (server: inout ObservedNode) in
            server.files[Fence.path] = ObservedFile("# \(FileSpec.signature)\n", mode: 0o755)
        }
        #expect(try world.plan().steps.map(\.id) == ["write:node-2"])
        #expect(try written(by: world.plan(), on: "node-2") == ["fence/run"])
        // Also once the file is current, as after an apply that was interrupted.
        world = try converged()
        mount(String(repeating: "0", count: 64))
        #expect(try world.plan().steps.map(\.id) == ["recreate:postgres-2"])
    }

    @Test("is refused for an image that does not start as root")
    func unprivilegedImage() throws {
        var world = try unfenced()
        let image = world.desired.postgres.image
        for node in world.desired.nodes.map(\.name) {
            world.change(node) { (server: inout ObservedNode) in
                server.images[image]?.facts = Spilo.facts(
                    in: [Spilo.variables.root: ObservedText("/")], user: "postgres:postgres")
            }
        }
        world.desired.postgres.fence = false
        #expect(try world.plan().blockers.isEmpty)
        world.desired.postgres.fence = nil
        #expect(try world.plan().blockers.map(\.seen) == ["\(image) starts as the user postgres"])
    }

    @Test("is asked on the leader by verify")
    func trial() throws {
        let look = try converged().look()
        #expect(look.fenceCheck == nil)
        #expect(look.fenceTrials.values.map(\.node) == ["node-1"])
    }

    @Test("is left out on request, and beside the manifest's own watchdog")
    func leftOut() throws {
        let changes: [(inout Postgres) -> Void] = [
            { $0.fence = false },
            { $0.spiloConfiguration = .object(["watchdog": .object(["mode": .string("off")])]) },
        ]
        for change in changes {
            var world = World.three()
            change(&world.desired.postgres)
            let look = try world.look()
            #expect(!look.blueprint.containers.values.contains { $0.mounts.hasFence })
            #expect(look.fenceCheck == nil)
            let settings = look.blueprint.spec(ContainerAddress("postgres-1", on: "node-1"))?
                .environment[Spilo.variables.configuration]
            guard case .known(let text)? = settings else {
                throw Scenario.Mistake(description: "no settings")
            }
            #expect(text.reveal().holds("testing") != world.desired.postgres.hasOwnWatchdog)
        }
    }
}
