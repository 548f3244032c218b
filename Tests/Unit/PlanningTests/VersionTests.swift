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
}
