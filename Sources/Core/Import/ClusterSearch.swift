/// From one server's address to a whole cluster: each look says where to look next.
package struct ClusterSearch: Equatable, Sendable {
    /// What is known so far, in the form in which servers are observed.
    package private(set) var known: Desired
    /// The compose project to look for; `nil`: the one that has a Patroni.
    private let project: String?
    private var isNamed: Set<NodeName> = []
    /// Other addresses of servers that are known.
    private var aliases: Set<String> = []

    /// What one look at all known servers shows.
    package struct Sight: Sendable {
        package var observed: Observed
        package var facts: [NodeName: ServerFacts]
        package init(observed: Observed, facts: [NodeName: ServerFacts]) {
            (self.observed, self.facts) = (observed, facts)
        }
    }

    /// A server that the cluster names and nobody has looked at.
    package struct Other: Equatable, Sendable {
        package var address: String
        package var members: [String]
    }

    /// No compose project can have this name, so a look for it shows what all others have.
    private static let nowhere = Project(name: "-", directory: "/-")

    /// - Parameter servers: their names are given once they are known.
    package init(at servers: [Node], project: String? = nil) {
        self.project = project
        // An image that nobody has.
        let image = ImageReference("matriarch")
        known = Desired(
            name: "-", project: Self.nowhere, nodes: [], secrets: [:],
            etcd: Etcd(image: image, members: []),
            postgres: Postgres(image: image, database: "", replicas: 0))
        for server in servers { add(server) }
    }

    private mutating func add(_ server: Node) {
        var server = server
        let names = (1...known.nodes.count + 1).map { NodeName("server-\($0)") }
        server.name = names.first { known.node($0) == nil } ?? ""
        known.nodes.append(server)
    }

    /// Looks until nothing new is found.
    ///
    /// - Parameters:
    ///   - look: one look, which changes nothing.
    ///   - agree: asked before another server is connected to; where not, it throws.
    package mutating func run(
        look: (Desired) async throws -> Sight, agree: ([Other]) async throws -> Void
    ) async throws -> Sight {
        for _ in 0..<20 {
            let sight = try await look(known)
            let before = self
            try learn(from: sight)
            guard self == before else { continue }
            try refuseSilence(of: sight.observed)
            let others = others(in: sight.observed)
            guard !others.isEmpty else {
                try refuseStrangers(in: sight.observed)
                return sight
            }
            try await agree(others)
            // They let in whoever the first one lets in.
            let ssh = known.nodes.first?.ssh ?? SSHSettings()
            for other in others {
                add(Node(name: "", address: other.address, ssh: ssh))
            }
            // Members may share a service's name. Only a look at all servers shows that.
            (known.etcd.members, known.postgres.members) = ([], [])
        }
        throw ImportProblem("the cluster is changing right now. Try again in a few minutes")
    }

    /// Only Patroni and etcd know all of their members: without a word from them, servers would be missing.
    private func refuseSilence(of observed: Observed) throws(ImportProblem) {
        let patroni = observed.views.values.map { $0.map { _ in true } }
        let etcd = known.etcd.isOfOthers ? [] : observed.etcd.values.map { $0.map { _ in true } }
        for (name, answers) in [("Patroni", patroni), ("etcd", etcd)]
        where !answers.contains(where: { $0.value != nil }) && (name == "Patroni" || !etcd.isEmpty)
        {
            let reasons = Set(answers.compactMap(\.reason)).sorted().joined(separator: "; ")
            throw ImportProblem(
                "\(name) is not responding, so the full list of members is unknown: "
                    + (reasons.isEmpty ? "it was not found" : reasons)
                    + ". Repair the cluster first, then import it")
        }
    }

    // MARK: - What a look tells

    mutating func learn(from sight: Sight) throws(ImportProblem) {
        let observed = sight.observed
        for node in known.nodes {
            if let reason = observed.nodes[node.name]?.reason { throw .unseen(node, reason) }
        }
        if let names = observed.sharedServers.first { return fold(names) }
        let isRenamed = name(by: sight.facts)
        if known.project == Self.nowhere { return try enter(observed) }
        guard !isRenamed else { return }
        try findMembers(observed)
        for index in known.nodes.indices {
            known.nodes[index].privateAddress = privateAddress(of: known.nodes[index], observed)
        }
    }

    /// Patroni and etcd may list one server by different addresses.
    private mutating func fold(_ names: [NodeName]) {
        for node in known.nodes.filter({ names.contains($0.name) }).dropFirst() {
            aliases.insert(node.address)
            known.nodes.removeAll { $0.name == node.name }
        }
    }

    /// Servers get the names that they have.
    /// - Returns: whether one has another name now; then this look tells no more.
    private mutating func name(by facts: [NodeName: ServerFacts]) -> Bool {
        var isChanged = false
        for index in known.nodes.indices where !isNamed.contains(known.nodes[index].name) {
            let name = known.nodes[index].name(by: facts, beside: known.nodes)
            isChanged = isChanged || name != known.nodes[index].name
            known.nodes[index].name = name
            isNamed.insert(name)
        }
        return isChanged
    }

    /// Finds the project by its Patroni, which may be hidden in one that has a name already.
    private mutating func enter(_ observed: Observed) throws(ImportProblem) {
        let all = observed.nodes.sorted { $0.key < $1.key }
            .flatMap { $0.value.value?.neighbours ?? [] }
        if let project {
            let folder = all.first { $0.project == project }?.directory
            known.project = Project(
                name: project, directory: folder ?? Project.usualDirectory(project),
                isDeclared: true)
            return
        }
        let found = all.filter(\.isPatroni)
        guard let chosen = found.first(where: { $0.project != nil }), let name = chosen.project
        else { throw .nothing(observed, found) }
        let names = Set(found.map(\.project))
        guard names.count == 1 else {
            let list = names.map { $0 ?? "(not in a Compose project)" }.sorted().joined(
                separator: ", ")
            throw ImportProblem(
                "several Compose projects run Patroni: \(list). Choose one with --project. Matriarch"
                    + " cannot manage a cluster whose project name differs between servers")
        }
        known.project = Project(
            name: name, directory: chosen.directory ?? Project.usualDirectory(name),
            isDeclared: true)
    }

    private mutating func findMembers(_ observed: Observed) throws(ImportProblem) {
        let names = MemberNames(known, observed)
        var (etcd, members): ([SeenEtcd], [PinnedMember]) = ([], [])
        var scopes: Set<String> = []
        for node in known.nodes.map(\.name) {
            for container in observed.nodes[node]?.value?.containers ?? [] {
                let name = names.name(of: container, on: node)
                if known.isEtcd(container) || container.image.isOfEtcd {
                    func port(_ inner: UInt16) -> UInt16 {
                        container.ports.first { $0.container == inner }?.host ?? inner
                    }
                    let member = ownName(of: EtcdName(name), observed)
                    etcd.append(
                        SeenEtcd(
                            member: EtcdMember(
                                name: member, node: node,
                                clientPort: port(ContainerPort.etcdClient),
                                peerPort: port(ContainerPort.etcdPeer),
                                service: container.service(besides: member.service)),
                            container: container, answer: observed.etcd[EtcdName(name)]?.value))
                } else if try runsMember(container, on: node, observed) {
                    guard container.variable(Spilo.variables.scope) != nil else {
                        throw ImportProblem(
                            "\(container.service) on \(node) has PATRONI_SCOPE but not SCOPE, so its"
                                + " image is not Spilo. Matriarch manages only clusters that run Spilo images"
                        )
                    }
                    scopes.insert(container.scope ?? "")
                    members.append(
                        PinnedMember(
                            name: MemberName(name), node: node,
                            service: container.service(besides: ServiceName(name))))
                }
            }
        }
        // etcd keeps its name. A member of Postgres is called by its service where that name is taken.
        let taken = Set(etcd.map(\.member.name.rawValue))
        for (index, member) in members.enumerated() where taken.contains(member.name.rawValue) {
            let number = 1 + (known.nodes.firstIndex { $0.name == member.node } ?? 0)
            members[index].name = MemberName("\(member.composeService)-\(number)")
            members[index].service = member.composeService
        }
        let all = known.nodes.flatMap { observed.nodes[$0.name]?.value?.containers ?? [] }
        guard !all.isEmpty else {
            throw ImportProblem(
                "the Compose project \(known.project.name) has no containers on these servers")
        }
        known.project.directory = all.lazy.compactMap(\.directory).first ?? known.project.directory
        guard let scope = scopes.sorted().first else {
            throw ImportProblem(
                "the project \(known.project.name) has no Patroni container with a cluster name"
                    + " (SCOPE). Matriarch manages only clusters that run Spilo images")
        }
        guard scopes.count == 1 else {
            throw ImportProblem(
                "the project \(known.project.name) has several clusters"
                    + " (\(scopes.sorted().joined(separator: ", "))). Matriarch needs a separate project"
                    + " for each cluster")
        }
        known.name = ClusterName(scope)
        known.etcd.members = etcdOfPatroni(among: etcd, all).sorted { $0.name < $1.name }
        known.etcd.endpoints = known.etcd.members.isEmpty ? etcdOfOthers(observed) : []
        known.project.givenNetwork = network(of: all)
        known.postgres.members = members.sorted { $0.name < $1.name }
        known.postgres.replicas = max(0, members.count - 1)
    }

    // MARK: - Addresses

    /// Where the others and clients reach a server, if that is not wherever SSH does.
    private func privateAddress(of node: Node, _ observed: Observed) -> String? {
        let own = observed.nodes[node.name]?.value?.containers ?? []
        // Who binds Postgres to one address means that one.
        let bound = own.filter { $0.scope != nil }.flatMap(\.ports).first {
            $0.container == ContainerPort.postgres && !$0.isOnEveryAddress
        }?.hostAddress
        if let bound, known.isSingleNode || !bound.isLoopback { return bound }
        // On one server members may know each other by addresses of docker's.
        guard !known.isSingleNode else { return addressForUnpublishedMembers(among: own) }
        return hosts(listedFor: node, observed).first { address in
            address.isAddressLiteral && address != node.address && !address.isLoopback
                && !own.contains { $0.address == address }
        }
    }

    /// Without a private address, members that publish no port would get one on every address. They get the
    /// address that HAProxy is bound to, or else the loopback.
    private func addressForUnpublishedMembers(among containers: [ObservedContainer]) -> String? {
        let members = containers.filter { $0.scope != nil }
        guard !members.isEmpty,
            !members.flatMap(\.ports).contains(where: { $0.container == ContainerPort.postgres })
        else { return nil }
        let bound = containers.filter { $0.image.text.holds("haproxy") }.flatMap(\.ports)
            .filter { !$0.isOnEveryAddress }.compactMap(\.hostAddress)
        return bound.first { !$0.isLoopback } ?? "127.0.0.1"
    }

    /// Of its members, by any of their names.
    private func hosts(listedFor node: Node, _ observed: Observed) -> [String] {
        let own = observed.nodes[node.name]?.value?.containers ?? []
        var names = Set(own.map(\.patroniName.rawValue))
        names.formUnion(
            known.postgres.members.filter { $0.node == node.name }.map(\.name.rawValue))
        for container in own {
            if case .plain(let name)? = container.variable("ETCD_NAME") {
                names.insert(name.reveal())
            }
        }
        return places(observed).filter { names.contains($0.name) }.map(\.host)
    }

    private struct Place: Hashable {
        var name: String
        var host: String
    }

    /// Where Patroni and etcd list their members.
    private func places(_ observed: Observed) -> [Place] {
        let patroni = observed.views.values.compactMap(\.value).flatMap(\.members).compactMap {
            member in member.host.map { Place(name: member.name.rawValue, host: $0) }
        }
        let etcd = answers(of: known.etcd.members, observed).flatMap(\.members).flatMap { peer in
            peer.peerURLs.compactMap { Endpoint(written: $0) }
                .map { Place(name: peer.name, host: $0.host) }
        }
        return Set(patroni + etcd).sorted { ($0.host, $0.name) < ($1.host, $1.name) }
    }

    func others(in observed: Observed) -> [Other] {
        var known = aliases.union(["localhost", "127.0.0.1", "::1"])
        for node in self.known.nodes {
            known.formUnion([node.name.rawValue, node.address])
            known.formUnion(hosts(listedFor: node, observed))
            for container in observed.nodes[node.name]?.value?.containers ?? [] {
                known.formUnion([container.composeService.rawValue, container.patroniName.rawValue])
                known.formUnion([container.address].compactMap(\.self))
            }
        }
        let strange = places(observed).filter {
            !known.contains($0.host) && TextRule.address.isMet(by: $0.host)
        }
        return Dictionary(grouping: strange, by: \.host).sorted { $0.key < $1.key }.map {
            Other(address: $0.key, members: $0.value.map(\.name).filter { !$0.isEmpty })
        }
    }
}
