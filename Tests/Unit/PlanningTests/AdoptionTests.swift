@testable import Core
import Testing

/// What others made is adopted or left alone; what left the manifest goes.
@Suite struct AdoptionTests {
    @Test("a saved observation must plan as the servers did: adoption, and files as they are")
    func offline() throws {
        var world = try converged()
        world.change("node-1") {
            $0.files["compose.yaml"] = ObservedFile("services: {}\n", mode: 0o644)
        }
        world.change("node-2") { shown in
            let text = shown.files["compose.yaml"]?.content
            guard case .plain(let secret) = text else { return }
            shown.files["compose.yaml"] = ObservedFile(
                secret.reveal() + "# a remark\n", mode: 0o644)
        }
        let online = try world.plan()
        #expect(online.steps.map(\.id) == ["adopt:node-1", "write:node-1"])
        for node in world.desired.nodes {
            world.change(node.name) { shown in
                for (path, file) in shown.files {
                    guard case .plain(let text) = file.content else { continue }
                    let meaning = FileSpec.meaning(of: text.reveal())
                    shown.files[path]?.content = .digest(
                        ObservedText.hash(of: meaning, under: "00"), key: "00")
                }
            }
        }
        let offline = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        #expect(offline.plan == online)
    }

    @Test("a hand-made member must keep its own volume when it is recreated one day")
    func adoptedVolume() throws {
        var world = try converged()
        world.change(container: "postgres-2", on: "node-2") {
            $0.managedBy = nil
            $0.environment["ETCD3_HOSTS"] = ObservedText(
                "\"10.0.0.13:2379\", \"10.0.0.11:2379\",\"10.0.0.12:2379\"")
            $0.environment["SPILO_CONFIGURATION"] = nil
            $0.healthCheck = nil
            $0.stopTimeout = nil
            $0.mounts = [
                VolumeMount(source: .volume("pg2-data"), target: "/home/postgres/pgdata")
            ]
        }
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        #expect(!proposal.plan.steps.contains { $0.id == "recreate:postgres-2" })
        let spec = proposal.blueprint.spec(ContainerAddress("postgres-2", on: "node-2"))
        #expect(spec?.mounts.first?.source == .volume("pg2-data"))
    }

    @Test("steps that write files must tell contents apart, or a review would hold for others")
    func contents() throws {
        func contents(_ connections: Int) throws -> [String: [String: String]] {
            var world = try converged()
            world.desired.haproxy?.maxConnections = connections
            world.desired.services = [
                Service(name: "rest", nodes: ["node-1"], image: ImageReference("r:1"))
            ]
            let plan = try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed,
                fingerprint: { "\($0.reveal().hashValue)" }
            ).plan
            return Dictionary(
                uniqueKeysWithValues: plan.steps.map { ($0.id.rawValue, $0.contents) })
        }
        let reviewed = try contents(500)
        let other = try contents(600)
        #expect(reviewed["write:node-1"]?.keys.sorted() == ["compose.yaml"])
        #expect(reviewed["write:node-1"] == other["write:node-1"])
        #expect(reviewed["reload:haproxy@node-1"]?.keys.sorted() == ["haproxy/haproxy.cfg"])
        #expect(reviewed["reload:haproxy@node-1"] != other["reload:haproxy@node-1"])
        #expect(reviewed["create:rest@node-1"] == [:])
    }
}
