@testable import Core
import Testing

/// Patroni calls a member by its container's hostname, which docker makes up where nobody sets one.
@Suite("A member whose hostname is not its service's name")
struct HostnameTests {
    /// postgres-2 is `5421…` to Patroni.
    private func servers(leader: MemberName = "postgres-1") throws -> Servers {
        var world = try converged(leader: leader) { $0.postgres.members = [] }
        world.change(container: "postgres-2", on: "node-2") {
            ($0.id, $0.hostname, $0.managedBy) = ("542107b321ff9c0d", "", nil)
        }
        var servers = Servers(world)
        servers.servers["node-2"]?.patroni["postgres-2"]?.name = "542107b321ff"
        for (node, service) in [1, 2, 3].map({ ("node-\($0)", "postgres-\($0)") }) {
            servers.servers[NodeName(node)]?.patroni[ServiceName(service)]?.rename(
                "postgres-2", to: "542107b321ff")
        }
        return servers
    }

    private func observe(_ servers: Servers) async -> Observed {
        await Observer(of: servers.desired, nodes: servers, web: servers, parser: servers).observe()
    }

    /// The cluster was "down": no member said that it leads.
    @Test("must be known by its service, also in what the others say", arguments: [1, 2])
    func known(leader: Int) async throws {
        let leader = MemberName("postgres-\(leader)")
        let observed = await observe(try servers(leader: leader))
        let health = ClusterHealth(observed)
        #expect(health.leader == leader)
        #expect(health.unsettled == nil)
        #expect(health.listed == ["postgres-1", "postgres-2", "postgres-3"])
        #expect(["postgres-1", "postgres-2", "postgres-3"].allSatisfy { health.isHealthy($0) })
        #expect(observed.members["postgres-2"]?.value?.hostname == "542107b321ff")
        #expect(observed.members["postgres-1"]?.value?.hostname == nil)
    }

    @Test("must be adopted as it runs")
    func adopted() async throws {
        let proposal = try await servers().propose(World.three().secrets)
        #expect(proposal.plan.blockers == [])
        #expect(proposal.plan.steps == [])
        #expect(
            proposal.topology.members.map(\.name) == ["postgres-1", "postgres-2", "postgres-3"])
    }

    /// It was one more member, which had to leave, and so nothing else could be repaired.
    @Test("must be no other member while its server is down")
    func serverDown() async throws {
        var servers = try servers()
        servers.servers["node-2"]?.node = .unreachable("no route to host")
        let proposal = try await servers.propose(World.three().secrets)
        #expect(proposal.plan.blockers == [])
        #expect(
            proposal.topology.members.map(\.name) == ["postgres-1", "postgres-2", "postgres-3"])
    }

    /// It would pass for a member whose server is off.
    @Test("must not get the place of one that others list elsewhere")
    func elsewhere() async throws {
        var servers = try servers()
        servers.servers["node-3"]?.node = .unreachable("no route to host")
        servers.servers["node-2"]?.shown.containers.indices.forEach { index in
            if servers.servers["node-2"]?.shown.containers[index].service == "postgres-2" {
                servers.servers["node-2"]?.shown.containers[index].hostname = "postgres-3"
            }
        }
        servers.servers["node-2"]?.patroni["postgres-2"]?.name = "postgres-3"
        let observed = await observe(servers)
        #expect(observed.members["postgres-2"]?.value == nil)
        #expect(ClusterHealth(observed).listed.contains("postgres-3"))
    }
}

extension Servers.Patroni {
    fileprivate mutating func rename(_ old: MemberName, to new: MemberName) {
        for index in view.members.indices where view.members[index].name == old {
            view.members[index].name = new
        }
        own.replication[new.rawValue] = own.replication.removeValue(forKey: old.rawValue)
    }
}
