@testable import Core
import Testing

@Suite("One thing that an operator wants now")
struct GoalTests {
    /// An older version knows no mark, and starts what is stopped.
    @Test("the mark must end with what is started there, whoever starts it")
    func mark() throws {
        var world = try converged()
        for node in world.desired.nodes.map(\.name) {
            world.change(node) { node in
                for index in node.containers.indices { node.containers[index].startedAt = 5_000 }
            }
        }
        let look = try world.look()
        let effects = try ActionEffects(look.blueprint).effects(
            of: .task(BeginMaintenance(node: "node-3")), seeing: world.observed)
        guard case .command(let command, on: "node-3")? = effects.first,
            case .plain(let text) = command.script.input
        else {
            Issue.record("no file is written: \(effects)")
            return
        }
        var node = try #require(world.observed.nodes["node-3"]?.value)
        node.files[Maintenance.note.path] = ObservedFile(text, mode: 0o644)
        // Somebody's own container in the project came up with the server.
        var exporter = node.containers[0]
        (exporter.service, exporter.startedAt) = ("exporter", 7_000)
        node.containers.append(exporter)
        #expect(Maintenance.since(node) == node.clock)
        node.containers[0].startedAt = 6_000
        #expect(Maintenance.since(node) == nil)
        node.files[Maintenance.note.path] = ObservedFile("{}", mode: 0o644)
        #expect(Maintenance.since(node) == nil)
    }

    /// Nothing runs, and somebody compared the members' data.
    private func stopped() throws -> World {
        var world = try converged()
        for node in world.desired.nodes.map(\.name) {
            try world.see(.object([node.rawValue: .string("stopped")]))
        }
        return world
    }

    @Test("whoever has what the others have leads before they start, also where one is missing")
    func first() throws {
        var world = try stopped()
        world.change("node-3") { $0.containers.removeAll { $0.service == "postgres-3" } }
        try world.see(
            .object(["data@postgres-1 data@postgres-3": .int(100), "data@postgres-2": .int(900)]))
        let start = try world.plan(for: .working(nil))
        #expect(start.steps[3].id == "start:postgres-2@node-2")
        #expect(start.steps[3].done == .leadsFirst("postgres-2"))
        #expect(start.steps[4].after == [start.steps[3].id])
        #expect(start.hazards == [])
    }

    @Test("where rows may be lost by a start, the plan says whose, and that has to be accepted")
    func startsWithLoss() throws {
        var world = try stopped()
        func losing() throws -> [StepID] {
            try world.plan(for: .working(nil)).steps.filter { $0.hazards == [.dataLoss] }.map(\.id)
        }
        #expect(try losing().count == 3)
        try world.see(.object(["data@postgres-2 data@postgres-3": .int(100)]))
        #expect(try losing() == ["start:postgres-2@node-2"])
        // A running container once disabled the comparison, although its member did not answer.
        world.change(container: "postgres-3", on: "node-3") { $0.state = .running }
        #expect(try losing() == ["start:postgres-2@node-2"])
        try world.see(.object(["data@postgres-1": .int(100)]))
        #expect(try losing() == [])
    }

    /// It began with the leader's server, and the lead moved again when the successor's turn came.
    @Test("servers that are taken down in turn end with the leader's")
    func inTurn() throws {
        let world = try converged(leader: "postgres-2")
        let look = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        #expect(look.nodesInTurn == ["node-1", "node-3", "node-2"])
    }

    @Test("nothing must be locked on a server in maintenance: somebody may reboot it")
    func reached() throws {
        var world = try converged()
        world.rest("node-3")
        let look = try world.look()
        #expect(look.reached == ["node-1", "node-2"])
        #expect(throws: Never.self) { try look.checkAllIsWell() }
    }
}
