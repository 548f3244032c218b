@testable import Core
import Testing

/// What was made by hand is not lost when it is made anew.
@Suite struct HandMadeTests {
    private func seen(_ world: World) throws -> [String] {
        try world.plan().blockers.map { "\($0.object): \($0.seen)" }
    }

    @Test("etcd's data is where --data-dir or ETCD_DATA_DIR says, whichever mount comes first")
    func etcdData() throws {
        var world = try converged()
        world.change(container: "etcd-2", on: "node-2") {
            $0.managedBy = nil
            ($0.image, $0.imageID) = (ImageReference("quay.io/coreos/etcd:v3.5.9"), "sha256:1")
            $0.command = ["etcd", "--data-dir", "/var/lib/etcd"]
            $0.mounts = [
                VolumeMount(source: .volume("certs"), target: "/certs"),
                VolumeMount(source: .volume("etcd-old"), target: "/var/lib/etcd"),
            ]
        }
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        #expect(proposal.plan.blockers == [])
        #expect(
            proposal.blueprint.spec(ContainerAddress("etcd-2", on: "node-2"))?.mounts.map(\.source)
                == [.volume("etcd-old")])
        world.change(container: "etcd-2", on: "node-2") { $0.command = ["etcd"] }
        world.change(container: "etcd-2", on: "node-2") { $0.environment["ETCD_DATA_DIR"] = nil }
        #expect(
            try seen(world) == [
                "etcd-2 on node-2: its data is in the image's default directory, which is not"
                    + " a mount;"
                    + " it mounts certs:/certs, etcd-old:/var/lib/etcd"
            ])
    }

    /// Each container had to be connected to another network by hand.
    @Test("containers that share another network must keep it once the manifest names it")
    func sharedNetwork() throws {
        var world = try converged()
        for node in world.desired.nodes {
            world.change(node.name) { shown in
                for index in shown.containers.indices {
                    shown.containers[index].networks = ["crm_back", "proxy"]
                }
            }
        }
        #expect(
            try world.plan().blockers == [
                Blocker(
                    object: "crm", seen: "its containers are on the network crm_back",
                    expected: "the network crm_default",
                    remedy: "Set project: { name: crm, network: crm_back } in the manifest. This"
                        + " change does not restart anything.", code: .projectNetworkMismatch)
            ])
        world.desired.project.givenNetwork = "crm_back"
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        #expect(proposal.plan.blockers == [])
        #expect(proposal.plan.steps.map(\.id) == ["write:node-1", "write:node-2", "write:node-3"])
        let file = try #require(proposal.blueprint.file("compose.yaml", on: "node-1"))
        #expect(
            file.content.reveal().contains(
                "\nnetworks: { default: { name: \"crm_back\", external: true } }\n"))
    }

    @Test("a compose file of someone's that already says the same must not be moved away for good")
    func sameComposeFile() throws {
        var world = try converged()
        let text = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed
        ).blueprint.file("compose.yaml", on: "node-1")?.content.reveal()
        let plain = try #require(text).split(separator: "\n").filter { !$0.hasPrefix("#") }
        world.change("node-1") {
            $0.files["compose.yaml"] = ObservedFile(
                plain.joined(separator: "\n"), mode: 0o644)
        }
        #expect(try world.plan().steps == [])
    }
}
