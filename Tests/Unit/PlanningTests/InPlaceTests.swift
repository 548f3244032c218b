@testable import Core
import TestCluster
import Testing

/// What a running container can have, it gets without a restart.
@Suite("Limits of running containers") struct RunningLimitTests {
    @Test("docker must be told of the swap too: its limit does not follow by itself")
    func command() throws {
        let command = try Command.limitContainer(
            "abc", service: "postgres-2", to: Resources(memory: .mebibytes(1024), cpus: 1.5))
        #expect(
            command.script.text.contains(
                "docker update --memory=1073741824 --memory-swap=2147483648 --cpus=1.5 abc"))
    }
}

/// What Patroni can reload restarts nobody.
@Suite("Settings of running members") struct ReloadedSettingsTests {
    @Test("a member must start anew where most of the etcd that it knows is gone")
    func hosts() throws {
        func reloads(_ old: String, _ new: String) -> Bool {
            var container = ObservedContainer(
                id: "1", service: "postgres-1", image: ImageReference(""), imageID: "")
            container.environment["ETCD3_HOSTS"] = ObservedText(old)
            return LocalSettings.canReload("ETCD3_HOSTS", of: container, to: DeclaredText(new))
        }
        #expect(reloads("'a:1','b:1','c:1'", "'a:1','b:1','d:1'"))
        #expect(reloads("'a:1'", "'a:1','b:1','c:1'"))
        #expect(!reloads("'a:1','b:1','c:1'", "'a:1'"))
        #expect(!reloads("'a:1'", "'b:1'"))
    }

    @Test("a reload that was cut short must be done again, whatever the manifest says by then")
    func unfinished() throws {
        var world = try converged()
        world.change(container: "postgres-2", on: "node-2") { container in
            let given = LocalSettings.unfinished(container)
            LocalSettings(container: container.id, environment: given).apply(to: &container)
        }
        #expect(try world.plan().steps.map(\.id.rawValue) == ["reload:postgres-2@node-2"])
    }

    @Test("what a container was given can be taken back, down to what it was made with")
    func takenBack() throws {
        var world = try converged()
        let plain = world.desired.postgres.spiloConfiguration
        world.desired.postgres.spiloConfiguration = .object([
            "postgresql": .object(["pg_hba": .array([.string("host replication x all md5")])])
        ])
        let spec = try #require(
            try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed
            ).blueprint.spec(ContainerAddress("postgres-2", on: "node-2")))
        let wanted = try LocalSettings.wanted(spec)
        world.change(container: "postgres-2", on: "node-2") { container in
            LocalSettings(container: container.id, environment: wanted).apply(to: &container)
        }
        world.desired.postgres.spiloConfiguration = plain
        #expect(try world.plan().steps.map(\.id.rawValue) == ["reload:postgres-2@node-2"])
    }

    @Test("what a container was given must count for it, and for no later one")
    func noted() throws {
        var world = try converged()
        world.desired.postgres.tags = ["clonefrom": .bool(true)]
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        for index in 1...3 {
            let address = ContainerAddress(
                ServiceName("postgres-\(index)"), on: NodeName("node-\(index)"))
            let spec = try #require(proposal.blueprint.spec(address))
            let id = try #require(
                world.observed.nodes[address.node]?.value?.container(address.service)?.id)
            let place = LocalSettings.note.of(address.service)
            let note = place.file(
                LocalSettings(container: id, environment: try LocalSettings.wanted(spec)))
            let file = ObservedFile(note.content.reveal(), mode: note.mode)
            #expect(file.isSigned && note.mode == 0o600)
            let read = place.content(on: ObservedNode(files: [note.path: file]))
            world.change(container: address.service, on: address.node) { container in
                if index == 3 { container.id = "another" }
                read?.apply(to: &container)
            }
        }
        let steps = try world.plan().steps.map(\.id.rawValue).filter { $0.contains("postgres") }
        #expect(steps == ["reload:postgres-3@node-3"])
    }
}

@Suite("Log rotation") struct LogRotationTests {
    @Test("a server whose docker is told what to do with logs must keep that")
    func logging() throws {
        var world = World.three()
        world.change("node-2") { $0.hasLogging = true }
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        func rotates(_ node: NodeName) -> Bool? {
            proposal.blueprint.file("compose.yaml", on: node)?.content.reveal().contains("max-size")
        }
        #expect(rotates("node-1") == true)
        #expect(rotates("node-2") == false)
    }
}

/// A copy that fills its disk ends what else is on it.
@Suite("Copies of the leader") struct CopiesTests {
    /// The plan said "postgres-3 does not exist", and apply ended after ten minutes.
    @Test("a new member that finds the data of an earlier one must say so")
    func oldVolume() throws {
        var world = try converged()
        world.change("node-3") { (node: inout ObservedNode) in
            node.containers.removeAll { $0.service == "postgres-3" }
        }
        world.observed.members["postgres-3"] = nil
        world.observed.views["postgres-3"] = nil
        func causes() throws -> String {
            try world.plan().steps.first { $0.id == "add:postgres-3" }?.causes.map(\.description)
                .joined(separator: "; ") ?? ""
        }
        world.change("node-3") { (node: inout ObservedNode) in node.volumes = ["postgres-3"] }
        #expect(try causes().contains("matriarch rebuild postgres-3"))
        world.change("node-3") { (node: inout ObservedNode) in node.volumes = [] }
        #expect(try causes() == "postgres-3 does not exist")
    }
}
