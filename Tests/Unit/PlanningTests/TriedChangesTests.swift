@testable import Core
import Testing

/// What an apply could not change is told, and left.
@Suite("Changes that were tried in vain") struct TriedChangesTests {
    /// Docker dropped the members' limit of memory, and an apply noted that.
    private func tried(_ adjust: (inout Desired) -> Void = { _ in }) throws -> World {
        var world = try converged {
            $0.postgres.resources.memory = .mebibytes(1024)
            adjust(&$0)
        }
        for number in 1...3 {
            world.change(
                container: ServiceName("postgres-\(number)"), on: NodeName("node-\(number)")
            ) { $0.memory = nil }
        }
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        #expect(proposal.plan.steps.contains { $0.id == "recreate:postgres-2" })
        let notes = TriedChanges.notes(
            of: proposal.plan.steps, proposal.blueprint, before: Observed(), after: world.observed)
        #expect(notes.values.joined().allSatisfy { $0.mode == 0o600 })
        try world.leave(notes)
        return world
    }

    private func recreated(_ world: World) throws -> [StepID] {
        try world.plan().steps.map(\.id).filter { $0.rawValue.hasPrefix("recreate:") }
    }

    @Test("what did not change must not be tried again, and be told")
    func left() throws {
        let plan = try tried().plan()
        #expect(plan.steps.isEmpty && plan.blockers.isEmpty)
        #expect(
            plan.notes
                == (1...3).map {
                    .didNotHelp(
                        object: "postgres-\($0) on node-\($0)", what: "memory (not set) → 1GiB")
                })
    }

    @Test("another manifest must get its step")
    func manifest() throws {
        var world = try tried()
        world.desired.postgres.resources.memory = .mebibytes(2048)
        #expect(try recreated(world).count == 3)
        world = try tried()
        world.desired.postgres.environment["TZ"] = "UTC"
        #expect(try recreated(world).count == 3)
    }

    @Test("another container, and another value in the same one, must get their step")
    func server() throws {
        var world = try tried()
        world.change(container: "postgres-2", on: "node-2") { container in
            container.id = "another"
            container.tried = nil
        }
        #expect(try recreated(world) == ["recreate:postgres-2"])
        world = try tried()
        // By hand, and more than is declared.
        world.change(container: "postgres-3", on: "node-3") { $0.memory = .mebibytes(4096) }
        #expect(try recreated(world) == ["recreate:postgres-3"])
    }

    @Test("the note of an earlier container must count for none")
    func earlier() throws {
        let text = #"{"container": "1", "declared": {"memory": "a"}}"#
        let place = TriedChanges.note.of("s")
        let node = ObservedNode(files: [place.path: ObservedFile(text, mode: 0o600)])
        let note = try #require(place.content(on: node))
        var container = ObservedContainer(
            id: "2", service: "s", image: ImageReference("i"), imageID: "i")
        note.apply(to: &container)
        #expect(container.tried == nil)
        container.id = "1"
        note.apply(to: &container)
        #expect(container.tried == ["memory": ObservedText("a")])
    }

    @Test("a reload of HAProxy must not count for its new image")
    func reloaded() throws {
        var world = try converged()
        world.desired.postgres.members[1].ports = MemberPorts(postgres: 6432, patroni: 9008)
        world.desired.haproxy?.image = ImageReference("haproxy:3.1")
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        let reloads = proposal.plan.steps.filter { $0.id.rawValue.hasPrefix("reload:haproxy") }
        #expect(!reloads.isEmpty)
        let notes = TriedChanges.notes(
            of: reloads, proposal.blueprint, before: world.observed, after: world.observed)
        #expect(notes.isEmpty)
    }

    @Test("who asks for it must get it, as a hazard that is accepted")
    func asked() throws {
        let world = try tried()
        let plan = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed,
            options: PlanOptions(accepting: [.repeated])
        ).plan
        let steps = plan.steps.filter { $0.id.rawValue.hasPrefix("recreate:") }
        #expect(steps.count == 3 && steps.allSatisfy { $0.hazards.contains(.repeated) })
        #expect(plan.withoutEffect.isEmpty)
    }
}

extension World {
    /// The servers have these notes from now on.
    mutating func leave(_ notes: [NodeName: [FileSpec]]) throws {
        for (node, files) in notes {
            for file in files {
                let service = try #require(TriedChanges.note.service(of: file.path))
                change(node) {
                    $0.files[file.path] = ObservedFile(file.content.reveal(), mode: file.mode)
                }
                let note = TriedChanges.note.of(service).content(on: observed.nodes[node]?.value)
                change(container: service, on: node) { note?.apply(to: &$0) }
            }
        }
    }
}
