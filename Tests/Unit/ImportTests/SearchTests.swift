import Foundation
import TestCluster
import Testing

@testable import Core

/// From the servers' addresses to what is there.
@Suite struct SearchTests {
    private static let nodes = (1...3).map {
        Node(
            name: NodeName("db-\($0)"), address: "203.0.113.\($0)", privateAddress: "10.0.0.\($0)")
    }

    /// What a look at some of the servers shows, under the names that it gives them.
    private func sight(_ all: Observed, _ known: Desired) -> ClusterSearch.Sight {
        var seen = Observed()
        var facts: [NodeName: ServerFacts] = [:]
        for node in known.nodes {
            guard
                let own = Self.nodes.first(where: {
                    [$0.address, $0.privateAddress].contains(node.address)
                })
            else {
                seen.nodes[node.name] = .unreachable("no route to host")
                continue
            }
            facts[node.name] = ServerFacts(output: Array("name \(own.name).example\n".utf8))
            guard case .known(var shown)? = all.nodes[own.name] else { continue }
            if known.project.name != "shop" {
                shown.neighbours = [
                    Neighbour(
                        name: "pg", project: "shop", directory: "/srv/shop", isPatroni: true)
                ]
                shown.containers = []
            }
            seen.nodes[node.name] = .known(shown)
        }
        if known.project.name == "shop" {
            let own = Set(seen.nodes.values.flatMap { $0.value?.containers ?? [] }.map(\.service))
            seen.views = all.views.filter { own.contains($0.key.service) }
            seen.etcd = all.etcd.filter { own.contains($0.key.service) }
        }
        return ClusterSearch.Sight(observed: seen, facts: facts)
    }

    private func servers() throws -> Observed {
        let desired = Desired.small("shop", on: Self.nodes, etcd: 3)
        var all = try Observed(matching: desired, secrets: RoundTripTests.secrets(of: desired))
        for (name, view) in all.views {
            all.views[name] = view.map { view in
                var view = view
                for index in view.members.indices {
                    let number = view.members[index].name.rawValue.suffix(1)
                    view.members[index].host = "10.0.0.\(number)"
                }
                return view
            }
        }
        return all
    }

    @Test("one server must lead to all of its cluster, and nobody may be reached unasked")
    func fromOneServer() async throws {
        let all = try servers()
        var search = ClusterSearch(at: [try #require(Node(login: "root@203.0.113.1"))])
        var asked: [[String]] = []
        _ = try await search.run(
            look: { sight(all, $0) }, agree: { asked.append($0.map(\.address)) })
        #expect(asked == [["10.0.0.2", "10.0.0.3"]])
        let known = search.known
        #expect(known.name == "shop")
        #expect(known.project == Project(name: "shop", directory: "/srv/shop", isDeclared: true))
        #expect(known.nodes.map(\.name) == ["db-1", "db-2", "db-3"])
        #expect(known.nodes.map(\.privateAddress) == ["10.0.0.1", "10.0.0.2", "10.0.0.3"])
        #expect(known.nodes.map(\.ssh.user) == ["root", "root", "root"])
        #expect(known.etcd.members.map(\.node) == ["db-1", "db-2", "db-3"])
        #expect(known.postgres.members.map(\.name) == ["postgres-1", "postgres-2", "postgres-3"])
    }

    @Test("servers that were named must be found again by their private addresses")
    func named() async throws {
        let all = try servers()
        var search = ClusterSearch(
            at: ["203.0.113.1", "203.0.113.2", "203.0.113.3"].compactMap { Node(login: $0) })
        _ = try await search.run(
            look: { sight(all, $0) }, agree: { Issue.record("asked for \($0)") })
        #expect(search.known.nodes.map(\.privateAddress) == ["10.0.0.1", "10.0.0.2", "10.0.0.3"])
    }

    /// A manifest of one server was written, whose plan would have cut it off from the others.
    @Test("without a word from Patroni no cluster may pass for a whole one")
    func silence() async throws {
        var all = try servers()
        all.views = all.views.mapValues { _ in .unreachable("nothing listens there") }
        var search = ClusterSearch(at: [try #require(Node(login: "root@203.0.113.1"))])
        let silent = all
        do {
            _ = try await search.run(look: { sight(silent, $0) }, agree: { _ in })
            Issue.record("it was imported")
        } catch {
            #expect(
                (error as? ImportProblem)?.text
                    == "Patroni is not responding, so the full list of members is unknown: nothing"
                    + " listens there. Repair the cluster first, then import it")
        }
    }

    private func search(_ all: Observed) async throws -> ClusterSearch {
        var search = ClusterSearch(at: [try #require(Node(login: "root@203.0.113.1"))])
        _ = try await search.run(look: { sight(all, $0) }, agree: { _ in })
        return search
    }

    private func change(
        _ all: inout Observed, _ node: NodeName, _ edit: (inout [ObservedContainer]) -> Void
    ) {
        all.nodes[node] = all.nodes[node]?.map {
            var shown = $0
            edit(&shown.containers)
            return shown
        }
    }

    /// It was pinned as a member, and the plan would have started a second Postgres on the data.
    @Test("a job made from a member's lines must not become a member")
    func job() async throws {
        var all = try servers()
        change(&all, "db-1") { containers in
            guard var job = containers.first(where: { $0.service == "postgres-1" }) else { return }
            (job.id, job.service) = ("id-backup", "backup")
            job.managedBy = nil
            containers.insert(job, at: 0)
        }
        let known = try await search(all).known
        #expect(known.postgres.members.map(\.name) == ["postgres-1", "postgres-2", "postgres-3"])
    }

    /// The plan would have removed it from etcd.
    @Test("a member that is not in the project must stop the import, and be named")
    func stranger() async throws {
        var all = try servers()
        change(&all, "db-3") { $0.removeAll { $0.service == "etcd-3" } }
        do {
            _ = try await search(all)
            Issue.record("it was imported")
        } catch {
            #expect(
                (error as? ImportProblem)?.text
                    == "etcd lists etcd-1, etcd-2, etcd-3, but the Compose project shop has only"
                    + " etcd-1, etcd-2. Every member must belong to a Compose project with"
                    + " that name. If a member is permanently gone, remove it from etcd first")
        }
    }

    /// Each plan called it an etcd that may be compromised.
    @Test("the etcd of another program must be a service, and no member")
    func otherEtcd() async throws {
        var all = try servers()
        change(&all, "db-1") { containers in
            guard var other = containers.first(where: { $0.service == "etcd-1" }) else { return }
            (other.id, other.service, other.managedBy) = ("id-milvus", "milvus-etcd", nil)
            (other.ports, other.address) = ([], "172.18.0.9")
            other.environment["ETCD_NAME"] = ObservedText("default")
            containers.append(other)
        }
        all.etcd["milvus-etcd"] = .known(
            ObservedEtcd(
                isHealthy: true,
                members: [
                    EtcdPeer(id: 99, name: "default", peerURLs: ["http://203.0.113.77:2380"])
                ], memberID: 99))
        let known = try await search(all).known
        #expect(known.etcd.members.map(\.name) == ["etcd-1", "etcd-2", "etcd-3"])
        #expect(known.nodes.count == 3)
    }

    @Test("one server that Patroni and etcd list by two addresses must count once")
    func twoAddresses() async throws {
        let all = try servers()
        var search = ClusterSearch(
            at: ["203.0.113.1", "10.0.0.1", "203.0.113.2", "203.0.113.3"].compactMap {
                Node(login: $0)
            })
        _ = try await search.run(
            look: { sight(all, $0) }, agree: { Issue.record("asked for \($0)") })
        #expect(search.known.nodes.map(\.address) == ["203.0.113.1", "203.0.113.2", "203.0.113.3"])
    }

    @Test("what is no cluster of compose must be named, with what to do")
    func refusals() async throws {
        func problem(_ node: ObservedNode, project: String? = nil) async -> String? {
            var search = ClusterSearch(at: [Node(name: "", address: "10.0.0.1")], project: project)
            do {
                _ = try await search.run(
                    look: {
                        ClusterSearch.Sight(
                            observed: Observed(nodes: [$0.nodes[0].name: .known(node)]), facts: [:])
                    }, agree: { _ in })
                return nil
            } catch { return (error as? ImportProblem)?.text }
        }
        var node = ObservedNode()
        #expect(
            await problem(node)
                == "Patroni is not running on the given servers. To create a new cluster, run"
                + " matriarch init")
        #expect(
            await problem(node, project: "shop")
                == "the Compose project shop has no containers on these servers")
        node.neighbours = [Neighbour(name: "pg", isPatroni: true)]
        #expect(await problem(node)?.hasPrefix("pg was not created by Docker Compose") == true)
        node.neighbours = ["a", "b"].map { Neighbour(name: $0, project: $0, isPatroni: true) }
        #expect(
            await problem(node)?.hasPrefix("several Compose projects run Patroni: a, b") == true)
    }

    // MARK: - New clusters

    private func new(
        _ count: Int, in network: String = "203.0.113", features: NewFeatures = NewFeatures(),
        edit: (inout ObservedNode) -> Void = { _ in }
    ) throws(NewManifest.NotEmpty) -> NewManifest {
        let nodes = (1...count).compactMap { Node(login: "root@\(network).\($0)") }
        let known = ClusterSearch(at: nodes).known
        var observed = Observed(empty: known.nodes)
        var facts: [NodeName: ServerFacts] = [:]
        for (index, node) in known.nodes.enumerated() {
            observed.nodes[node.name] = observed.nodes[node.name]?.map {
                var shown = $0
                edit(&shown)
                return shown
            }
            facts[node.name] = ServerFacts(
                output: Array(
                    """
                    name db-\(index + 1)
                    address docker0 172.17.0.1/16
                    address eth0 203.0.113.\(index + 1)/24
                    address eth1 10.0.0.\(index + 1)/32
                    port 1388
                    program postgres

                    """.utf8))
        }
        return try NewManifest(
            "shop", on: known, ClusterSearch.Sight(observed: observed, facts: facts),
            features: features)
    }

    @Test("a manifest for new servers must be short, and plan a whole cluster", arguments: 1...5)
    func newCluster(count: Int) throws {
        let manifest = try new(count)
        let decoded = ManifestDecoder.decode(Array(manifest.text.utf8), file: "cluster.yaml")
        #expect(!decoded.hasErrors, "\(decoded.problems)")
        let desired = try #require(decoded.clusters.first)
        #expect(desired.nodes.map(\.name.rawValue) == (1...count).map { "db-\($0)" })
        #expect(desired.nodes.map(\.privateAddress) == (1...count).map { "10.0.0.\($0)" })
        // 1388 in the kernel's table is 5000.
        #expect(desired.haproxy?.writePort == 5001)
        let plan = try Planner.propose(
            desired: desired, secrets: RoundTripTests.secrets(of: desired),
            observed: Observed(empty: desired.nodes)
        ).plan
        #expect(plan.blockers == [])
        #expect(plan.steps.contains { $0.id.rawValue.hasPrefix("bootstrap:") })
        #expect(manifest.text.split(separator: "\n").count < 60, "\(manifest.text)")
        #expect(manifest.notes.contains { $0.contains("runs postgres outside Docker") })
    }

    @Test("every combination of init's features needs no edit", arguments: 0..<32)
    func features(_ bits: Int) throws {
        var features = NewFeatures()
        (features.poolMode, features.hasSupabase) = (
            bits & 1 != 0 ? .transaction : nil, bits & 2 != 0
        )
        features.clients = bits & 4 != 0 ? ["10.0.1.0/24"] : []
        features.storage = bits & 8 != 0 ? NewFeatures.Storage(url: "s3://shop-backups/prod/") : nil
        features.dnsName = bits & 16 != 0 ? "db.shop.example" : nil
        let text = try new(3, features: features).text
        let decoded = ManifestDecoder.decode(Array(text.utf8), file: "cluster.yaml")
        #expect(decoded.problems.map(\.description) == [])
        let desired = try #require(decoded.clusters.first)
        #expect((desired.pooler != nil, desired.hasSupabase) == (bits & 1 != 0, bits & 2 != 0))
        #expect((desired.components[Firewall.self] != nil) == (bits & 4 != 0))
        #expect(desired.components[Backups.self]?.store.path == (bits & 8 != 0 ? "prod" : nil))
        #expect(desired.dnsName == features.dnsName)
        #expect(try ClientConnection(to: desired).role == "app")
        // Only the S3 credentials come from elsewhere.
        let external = Set(desired.secrets.keys).subtracting(desired.secretRecipes.keys)
        #expect(external == (bits & 8 != 0 ? ["backup-access-key", "backup-secret-key"] : []))
        // An apply renews after two thirds of the lifetime, so a third is the least that it leaves.
        #expect(try #require(desired.tls).lifetime / 3 > .days(366))
        let plan = try Planner.propose(
            desired: desired, secrets: RoundTripTests.secrets(of: desired),
            observed: Observed(empty: desired.nodes)
        ).plan
        #expect(plan.blockers == [] && plan.hazards == [])
    }

    @Test(
        "with Supabase, init separates the roles, and says if the API's URL depends on a server",
        arguments: [nil, "db.shop.example"])
    func supabase(dnsName: String?) throws {
        var features = NewFeatures()
        (features.hasSupabase, features.dnsName) = (true, dnsName)
        let manifest = try new(3, features: features)
        let desired = try #require(
            ManifestDecoder.decode(Array(manifest.text.utf8), file: "cluster.yaml").clusters.first)
        #expect(
            desired.postgres.catalog.roles["app"]?.groups == ["writes:\(desired.postgres.database)"]
        )
        #expect(desired.postgres.catalog.migrationRole(of: desired.postgres.database) == "migrator")
        #expect(desired.apiURL == "https://\(dnsName ?? "10.0.0.1"):8443")
        #expect(
            manifest.notes.contains { $0.contains("stops working with db-1") } == (dnsName == nil))
        // A gateway answered 502 while its own instance was down, although two others ran.
        let routes = GatewayRoutes(desired: desired, node: "db-2").text(
            encryption: "")
        let peers = routes.split(separator: "\n").drop { $0 != "backend peers_rest" }.dropFirst()
            .prefix { $0.hasPrefix(" ") }.filter { $0.hasPrefix("  server ") }
        #expect(peers.map { $0.split(separator: " ")[1] } == ["db-1", "db-3"])
        #expect(routes.contains("use_backend peers_rest if { path_beg /rest/v1/ } rest_is_down"))
    }

    @Test(
        "init chooses synchronous replication where there is a replica, unless it is declined")
    func synchronous() throws {
        func mode(_ count: Int, zones: [String] = [], declined: Bool = false) throws -> JSONValue? {
            var features = NewFeatures()
            (features.zones, features.isAsynchronous) = (zones, declined)
            let text = try new(count, features: features).text
            return ManifestDecoder.decode(Array(text.utf8), file: "cluster.yaml").clusters.first?
                .postgres.configuration["synchronous_mode"]
        }
        #expect(try [mode(2), mode(3)] == [.string("quorum"), .string("quorum")])
        #expect(try mode(3, zones: ["a", "b", "c"]) == .string("quorum"))
        #expect(try [mode(1), mode(3, declined: true)] == [.bool(false), .bool(false)])
    }

    @Test("the pooler that a new manifest offers must work once it is no comment any more")
    func offeredPooler() throws {
        let text = try new(3).text.replacing(/(?m)^# (pooler:|  )/) { $0.1 }
        let decoded = ManifestDecoder.decode(Array(text.utf8), file: "cluster.yaml")
        #expect(decoded.clusters.first?.pooler?.nodes == ["db-1", "db-2", "db-3"], "\(text)")
        let page = try String(
            contentsOf: RoundTripTests.root.appending(path: "docs/setup/pooler.md"), encoding: .utf8
        )
        #expect(page.contains(NewManifest.images.pooler))
    }

    /// The database was open on the public address, for clients without TLS.
    @Test("servers that a VPN leads to must be closed at their public addresses, too")
    func overVPN() throws {
        let manifest = try new(3, in: "10.0.0")
        let desired = try #require(
            ManifestDecoder.decode(Array(manifest.text.utf8), file: "cluster.yaml").clusters.first)
        #expect(desired.nodes.map(\.privateAddress) == ["10.0.0.1", "10.0.0.2", "10.0.0.3"])
        // The VPN that leads there counts, whatever other networks they have.
        let other = try new(2, in: "100.64.7")
        #expect(other.text.contains("privateAddress: 100.64.7.2"), "\(other.text)")
    }

    /// DigitalOcean gives each server one that no other reaches, beside the public address.
    @Test("the private network must be that of a device without a public address")
    func privateNetwork() {
        let nodes = (1...3).map { Node(name: NodeName("db-\($0)"), address: "203.0.113.\($0)") }
        var facts: [NodeName: ServerFacts] = [:]
        for (index, node) in nodes.enumerated() {
            let lines = ["eth0 203.0.113", "eth0 10.17.0", "eth1 10.132.0"].map {
                "address \($0).\(index + 1)/16\n"
            }
            facts[node.name] = ServerFacts(output: Array(lines.joined().utf8))
        }
        #expect(
            facts.privateAddresses(of: nodes)
                == ["db-1": "10.132.0.1", "db-2": "10.132.0.2", "db-3": "10.132.0.3"])
    }

    @Test("where a cluster runs already, no new one may be suggested")
    func notEmpty() throws {
        let error = #expect(throws: NewManifest.NotEmpty.self) {
            try new(1) { $0.neighbours = [Neighbour(name: "pg", project: "crm", isPatroni: true)] }
        }
        #expect(
            error?.problems == [
                "203.0.113.1 already runs a cluster (pg). To manage that cluster, run matriarch"
                    + " import root@203.0.113.1"
            ])
    }

    @Test("a new cluster must begin with the images that README has")
    func images() throws {
        let readme = try String(
            contentsOf: RoundTripTests.root.appending(path: "README.md"), encoding: .utf8)
        let images = NewManifest.images
        for image in [images.etcd, images.postgres, images.haproxy] {
            #expect(readme.contains(image))
        }
    }
}
