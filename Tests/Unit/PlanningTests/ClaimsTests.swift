@testable import Core
import Testing

/// S14: who may hold members is the manifest's word, not a server's.
@Suite("A server's claim")
struct ClaimsTests {
    /// A container as a member has it, by somebody who knows how.
    private func claimed(_ service: ServiceName, _ source: VolumeMount.Source) -> ObservedContainer
    {
        ObservedContainer(
            id: "id-claimed", service: service, managedBy: "crm", state: .running,
            image: ImageReference("ghcr.io/zalando/spilo-17:4.0-p2"), imageID: "sha256:x",
            environment: [
                "SCOPE": ObservedText("crm"), "ETCD3_HOSTS": ObservedText("10.0.0.11:2379"),
            ],
            ports: [
                PortMapping(host: 5433, container: 5432), PortMapping(host: 8008, container: 8008),
            ], mounts: [VolumeMount(source: source, target: "/home/postgres/pgdata")],
            createdAt: 100, startedAt: 100)
    }

    private func grown(_ services: [Service] = []) throws -> World {
        try converged {
            $0.postgres.members = []
            $0.nodes.append(Node(name: "web-1", address: "10.0.0.14"))
            $0.services = services
        }
    }

    /// It got the superuser's password and the clients, and a healthy replica was removed for it.
    @Test("to a member must be nothing but its own end where no new member goes, and be accepted")
    func stranger() throws {
        var world = try grown([
            Service(name: "site", nodes: ["web-1"], image: ImageReference("s:1"))
        ])
        world.change("web-1") { $0.containers.append(claimed("postgres-0", .volume("x"))) }
        world.observed.members["postgres-0"] = world.observed.members["postgres-2"]
        // Also where there is room for one more.
        for replicas in [2, 3] {
            world.desired.postgres.replicas = replicas
            let proposal = try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed)
            #expect(proposal.topology.members.allSatisfy { $0.node != "web-1" })
            let removal = try #require(
                proposal.plan.steps.first { $0.id == "remove:postgres-0" })
            #expect(removal.hazards == [.adopt])
            #expect(
                removal.causes == [
                    .topology(
                        "only web-1 reports this member; check whether that server is compromised")
                ])
        }
    }

    @Test("to a member must be in the way where postgres.nodes has none, and say what to do")
    func forbidden() throws {
        var world = try grown([
            Service(name: "site", nodes: ["web-1"], image: ImageReference("s:1"))
        ])
        world.change("web-1") { $0.containers.append(claimed("postgres-0", .volume("x"))) }
        world.desired.postgres.nodes = ["node-1", "node-2", "node-3"]
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        #expect(
            proposal.plan.blockers == [
                Blocker(
                    object: "postgres-0",
                    seen: "it has a container on web-1, which is not in postgres.nodes",
                    expected: "members on node-1, node-2, node-3 only",
                    remedy: "To keep the member there, add web-1 to postgres.nodes. To move it, add"
                        + " web-1 as well, pin a new member to another node, apply, and then remove"
                        + " web-1 again. If you do not know who created this container, first check"
                        + " whether web-1 is compromised.", code: .memberOutsideNodes)
            ])
        #expect(
            proposal.topology.members.map(\.name) == ["postgres-1", "postgres-2", "postgres-3"])
        world.desired.postgres.nodes?.append("web-1")
        world.observed.members["postgres-0"] = world.observed.members["postgres-2"]
        #expect(try world.plan().blockers == [])
    }

    @Test("HAProxy's table tells its members however it is written")
    func tableByHand() {
        let text = "backend primary\r\n\tserver\tpostgres-1 10.0.0.11:5432\tcheck  port 8008\r\n"
        let members = HAProxy.members(listedIn: [
            HAProxy.configurationPath: ObservedFile(text, mode: 0o644)
        ])
        #expect(
            members == [
                ListedMember(
                    name: "postgres-1", host: "10.0.0.11",
                    ports: MemberPorts(postgres: 5432, patroni: 8008))
            ])
    }

    @Test("to a member that the manifest has no room for must push out no other server's")
    func newcomer() throws {
        var world = try grown()
        world.change("web-1") { $0.containers.append(claimed("postgres-0", .volume("x"))) }
        world.observed.members["postgres-0"] = world.observed.members["postgres-2"]
        #expect(try world.plan().steps.map(\.id).contains("remove:postgres-0"))
        // Without HAProxy the other members' views tell who is known.
        for name in world.observed.views.keys {
            world.observed.views[name] = world.observed.views[name]?.map {
                var view = $0
                for index in view.members.indices {
                    view.members[index].host = "10.0.0.1\(index + 1)"
                }
                return view
            }
        }
        world.desired.haproxy = nil
        for node in world.desired.nodes {
            world.change(node.name) { shown in
                shown.containers.removeAll { $0.service == "haproxy" }
                shown.files["haproxy/haproxy.cfg"] = nil
            }
        }
        let removed = try world.plan().steps.filter { $0.id.rawValue.hasPrefix("remove:postgres") }
        #expect(removed.map(\.id) == ["remove:postgres-0"])
    }

    @Test("to another server's member must be in the way, name both, and remove neither that runs")
    func rival() throws {
        var world = try converged()
        world.change("node-1") { $0.containers.append(claimed("postgres-3", .path("/etc"))) }
        let proposal = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed)
        #expect(
            proposal.plan.blockers == [
                Blocker(
                    object: "postgres-3",
                    seen: "node-1 and node-3 both have a container for this member",
                    expected: "one server for each member",
                    remedy:
                        "Do not stop either container: Patroni treats them as separate members."
                        + " Declare them under postgres.members:"
                        + " postgres-3-1: { node: node-1, service: postgres-3 }, postgres-3: { node:"
                        + " node-3, service: postgres-3 }. If you do not know who created one of"
                        + " the containers, first check whether its server is compromised.",
                    code: .duplicateMember)
            ])
        // Its data stayed where it is, and /etc of node-3 was mounted instead.
        let spec = proposal.blueprint.spec(ContainerAddress("postgres-3", on: "node-3"))
        #expect(spec?.mounts.first?.source == .volume("postgres-3"))
        // S14: people paste that advice.
        world.change(container: "postgres-3", on: "node-1") {
            $0.hostname = "x: { node: node-3, image: evil/spilo }, y"
        }
        #expect(
            try world.plan().blockers.first?.remedy.contains(
                "members: postgres-3-1: { node: node-1, service: postgres-3 }") == true)
        // A copied compose file with another hostname: nobody is to stop a replica for that.
        world.change(container: "postgres-3", on: "node-1") { $0.hostname = "pg-4" }
        #expect(
            try world.plan().blockers.map(\.remedy) == [
                "Do not stop either container: Patroni treats them as separate members."
                    + " Declare them under postgres.members: pg-4:"
                    + " { node: node-1, service: postgres-3 }, postgres-3: { node: node-3, service:"
                    + " postgres-3 }. If you do not know who created one of the containers,"
                    + " first check whether its server is compromised."
            ])
        // What does not run serves nobody.
        world.change(container: "postgres-3", on: "node-1") { $0.state = .exited }
        #expect(
            try world.plan().blockers.map(\.remedy) == [
                "The container on node-1 is not running. If it is not needed, remove it"
                    + " on that server with docker rm id-claimed, which keeps its volume. If you"
                    + " do not know who created one of the containers, first check whether its"
                    + " server is compromised."
            ])
    }

    @Test(
        "to a member with a place of its own must not be asked, whether that place answers or not")
    func placed() async throws {
        var servers = Servers(try converged())
        servers.servers["node-3"]?.node = .unreachable("no route to host")
        var container = claimed("postgres-3", .volume("postgres-3"))
        container.ports = [PortMapping(host: 8018, container: 8008)]
        servers.servers["node-1"]?.shown.containers.append(container)
        let answers = servers.servers["node-1"]?.patroni["postgres-1"]
        servers.servers["node-1"]?.patroni["postgres-3"] = answers
        let observed = await Observer(
            of: servers.desired, nodes: servers, web: servers, parser: servers
        ).observe()
        #expect(observed.members["postgres-1"]?.value != nil)
        #expect(observed.members["postgres-3"]?.value == nil)
    }

    /// Seed 28545 of the takeovers: it got the passwords.
    @Test("to the member of a server that is off must be in the way where others list it there")
    func unseen() throws {
        var world = try grown()
        world.lose("node-3", members: ["postgres-3"], etcd: ["etcd-3"])
        world.change("web-1") { $0.containers.append(claimed("postgres-3", .volume("x"))) }
        #expect(
            try world.plan().blockers.first?.seen
                == "web-1 has a container for this member, but other servers list the member"
                + " on node-3, which could not be"
                + " checked")
    }

    @Test("to a member of etcd must not choose the data directory of the real one")
    func etcdData() throws {
        var world = try converged()
        var container = claimed("etcd-3", .path("/"))
        container.state = .exited
        container.mounts[0].target = "/etcd-data"
        container.environment = ["ETCD_DATA_DIR": ObservedText("/etcd-data")]
        world.change("node-1") { [container] in $0.containers.append(container) }
        #expect(try !world.plan().steps.contains { $0.id == "recreate:etcd-3@node-3" })
    }

    /// Its replicas were restarted one after the other, though they streamed.
    @Test("to another timeline, by who leads, must take down no replica that streams")
    func timeline() throws {
        var world = try converged()
        world.change("postgres-1") { $0.timeline = 9 }
        #expect(try world.plan().steps == [])
        let topology = try Planner.propose(
            desired: world.desired, secrets: world.secrets, observed: world.observed
        ).topology
        #expect(
            Rules.check(
                .stillBroken("postgres-2"), topology: topology, observed: world.observed)
                == .unneeded("postgres-2 is healthy again", patience: .zero))
    }

    @Test("of etcd's members must be in the way where another server's is another one")
    func etcdList() throws {
        var world = try converged()
        world.stopEtcd(2)
        world.observed.etcd["etcd-1"] = world.observed.etcd["etcd-1"]?.map {
            var answer = $0
            answer.members.removeAll { $0.name == "etcd-2" }
            return answer
        }
        #expect(
            try world.plan().blockers.map(\.seen) == [
                "etcd-1 and etcd-3 report different etcd member lists"
            ])
        // With nobody to contradict it, a person is asked before etcd-2's data is deleted.
        world.stopEtcd(3)
        let discard = try #require(
            try world.plan().steps.first { $0.id == "discard-etcd-data:etcd-2" })
        #expect(discard.hazards == [.dataLoss])
    }

    @Test("is not needed for new members: they go to the servers that the manifest has for them")
    func homes() throws {
        func allowed(_ adjust: (inout Desired) -> Void) -> [String] {
            World.three {
                $0.postgres.members = []
                $0.nodes += ["four", "five"].map { Node(name: NodeName($0), address: $0) }
                adjust(&$0)
            }.desired.memberNodes.map(\.rawValue)
        }
        let three = ["node-1", "node-2", "node-3"]
        #expect(allowed { _ in } == three + ["four", "five"])
        #expect(allowed { $0.haproxy?.nodes = ["four"] } == three + ["five"])
        let everywhere = allowed { desired in
            let all = desired.nodes.map(\.name)
            desired.haproxy?.nodes = all
        }
        #expect(everywhere == three + ["four", "five"])
        let site = Service(name: "site", nodes: ["node-1", "five"], image: ImageReference("s:1"))
        #expect(allowed { $0.services = [site] } == three + ["four"])
        #expect(
            allowed {
                $0.postgres.nodes = ["four"]
                $0.postgres.members = [PinnedMember(name: "postgres-1", node: "node-2")]
            } == ["node-2", "four"])
    }
}
