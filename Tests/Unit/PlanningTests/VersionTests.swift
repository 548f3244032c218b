@testable import Core
import Testing

/// Programs of the servers that are older or newer than those that Matriarch was compared with.
@Suite("Versions of others") struct VersionTests {
    private func world(_ change: (inout ObservedNode) -> Void) throws -> World {
        var world = World.three()
        world.observed.nodes = world.observed.nodes.mapValues { reading in
            reading.map { node in
                var node = node
                change(&node)
                return node
            }
        }
        return world
    }

    @Test("a compose that has not all that is needed must stop the plan before anything is done")
    func oldCompose() throws {
        let blockers = try world { $0.composeVersion = "2.6.1" }.plan().blockers
        #expect(blockers.first?.seen == "docker compose 2.6.1")
        for version in ["2.8.0", "2.23.3", "5.5.0", "30.0.1", "present"] {
            #expect(try world { $0.composeVersion = version }.plan().blockers.isEmpty)
        }
    }

    /// Compose before 2.24 refused the whole file, whatever was started by it.
    @Test("a file of an older version must be written anew before a container is made by it")
    func olderFile() throws {
        var world = try converged()
        let path = Project.composePath
        let file = try #require(world.observed.nodes["node-1"]?.value?.files[path])
        guard case .plain(let text) = file.content else {
            Issue.record("the file is no text")
            return
        }
        let older = text.reveal().replacing(
            #"- "env/etcd-1.first-start.env""#,
            with: #"- { path: "env/etcd-1.first-start.env", required: false }"#)
        #expect(older != text.reveal())
        world.change("node-1") { $0.files[path] = ObservedFile(older, mode: file.mode) }
        // What runs does not need it.
        #expect(try world.plan().steps == [])
        world.change(container: "haproxy", on: "node-2") { $0.image = ImageReference("other:1") }
        #expect(try !world.plan().steps.contains { $0.id == "write:node-1" })
        world.change("node-1") { $0.containers.removeAll { $0.service == "haproxy" } }
        #expect(
            try world.plan().steps.first { $0.id == "write:node-1" }?.causes == [
                .field(path, from: "(another wording)", to: "as declared")
            ])
    }
}
