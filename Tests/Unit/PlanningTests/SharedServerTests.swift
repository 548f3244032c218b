@testable import Core
import Testing

@Suite("Two nodes that lead to one server")
struct SharedServerTests {
    /// node-4 is another name of node-3's server, and is to have a member.
    private func renamed(_ adjust: (inout World) -> Void = { _ in }) throws -> World {
        var world = try converged()
        adjust(&world)
        world.desired.nodes.append(Node(name: "node-4", address: "new.example"))
        world.observed.nodes["node-4"] = world.observed.nodes["node-3"]
        return world
    }

    /// The plan removed its etcd member and its HAProxy as "no longer in the manifest".
    @Test("must be refused by both names, whatever is asked for, with nothing planned beside it")
    func refused() throws {
        let world = try renamed()
        for goal in [Goal.manifest, .stopped, .leader("postgres-2")] {
            let plan = try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed,
                goal: goal
            ).plan
            #expect(plan.steps == [])
            #expect(plan.health == .healthy)
            #expect(
                plan.blockers == [
                    Blocker(
                        object: "node-3 and node-4",
                        seen:
                            "these nodes are the same server (node-3: 10.0.0.13, node-4: new.example)",
                        expected: "a separate server for each node",
                        remedy:
                            "Correct the wrong address in the manifest, in DNS or in ~/.ssh/config,"
                            + " or remove one of the entries from nodes. If one server is a clone of the"
                            + " other's running virtual machine, reboot the clone.",
                        code: .duplicateServer)
                ])
        }
    }

    @Test("must be seen again right before an act: an address can move meanwhile")
    func guarded() throws {
        var world = try converged()
        let topology = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed
        ).topology
        let same = Guard.containerIs(ContainerAddress("etcd-3", on: "node-3"), id: "id-etcd-3")
        #expect(Rules.check(same, topology: topology, observed: world.observed) == .holds)
        world.observed.nodes["node-2"] = world.observed.nodes["node-3"]
        #expect(
            Rules.check(same, topology: topology, observed: world.observed)
                == .refused("node-2 and node-3 are the same server"))
    }

    @Test("are told from copies of a virtual machine, which have the same containers")
    func copies() throws {
        var world = try renamed()
        world.change("node-4") { $0.machine = "another start" }
        #expect(world.observed.sharedServers == [])
        // An observation that was saved before servers told who they are.
        for node in ["node-3", "node-4"] as [NodeName] { world.change(node) { $0.machine = nil } }
        #expect(world.observed.sharedServers == [["node-3", "node-4"]])
        world.change("node-4") { node in
            for index in node.containers.indices { node.containers[index].startedAt = 200 }
        }
        #expect(world.observed.sharedServers == [])
    }

    /// Its leader was "down", as two servers had a container of it.
    @Test("must not silence the members that run there")
    func members() async throws {
        var world = try converged(leader: "postgres-3") { $0.postgres.members = [] }
        world.desired.nodes.append(Node(name: "node-4", address: "new.example"))
        world.observed.nodes["node-4"] = world.observed.nodes["node-3"]
        let servers = Servers(world)
        let observed = await Observer(
            of: servers.desired, nodes: servers, web: servers, parser: servers
        ).observe()
        #expect(ClusterHealth(observed).leader == "postgres-3")
    }
}
