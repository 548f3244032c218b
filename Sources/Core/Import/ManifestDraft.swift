/// The manifest while it is made of what was seen.
package struct ManifestDraft {
    /// A container, and where it is.
    struct Place {
        var address: ContainerAddress
        var container: ObservedContainer
        /// How many of its service run there.
        var count = 1
    }

    /// What was chosen, or what no manifest can say.
    struct Note {
        var text: String
        /// They lead to what it explains.
        var keys: [String]
    }

    let known: Desired
    let observed: Observed
    let databases: [String]
    private let redactor: Redactor
    let plainTexts: PlainTexts
    /// Of Postgres and etcd, by their names in the manifest.
    let members: [MemberName: Place]
    let etcd: [EtcdName: Place]
    /// All others of the project, by their services.
    let others: [ServiceName: [Place]]
    var secrets = FoundSecrets()
    /// Public files that the manifest names and that belong beside it, by their names.
    var files: [String: String] = [:]
    private(set) var notes: [Note] = []
    /// What the manifest makes that says only who is where.
    var blueprint: Blueprint?

    init(_ known: Desired, _ observed: Observed, _ databases: [String]) {
        (self.known, self.observed, self.databases) = (known, observed, databases)
        redactor = observed.redactor()
        let names = MemberNames(known, observed)
        var (members, etcd): ([MemberName: Place], [EtcdName: Place]) = ([:], [:])
        var others: [ServiceName: [Place]] = [:]
        for node in known.nodes.map(\.name) {
            for container in observed.nodes[node]?.value?.containers ?? [] {
                let name = names.name(of: container, on: node)
                let place = Place(
                    address: ContainerAddress(ServiceName(name), on: node), container: container)
                if known.postgres.members.contains(where: { $0.name.rawValue == name }) {
                    members[MemberName(name)] = members[MemberName(name)] ?? place
                } else if known.etcd.members.contains(where: { $0.name.rawValue == name }) {
                    etcd[EtcdName(name)] = etcd[EtcdName(name)] ?? place
                } else if let last = others[container.service]?.indices.last,
                    others[container.service]?[last].address.node == node
                {
                    others[container.service]?[last].count += container.state == .running ? 1 : 0
                } else {
                    let address = ContainerAddress(container.service, on: node)
                    others[container.service, default: []].append(
                        Place(address: address, container: container))
                }
            }
        }
        (self.members, self.etcd, self.others) = (members, etcd, others)
        let services = observed.nodes.values.flatMap { $0.value?.containers ?? [] }
            .flatMap { [$0.service.rawValue, $0.patroniName.rawValue] }
        let nodes = known.nodes.flatMap { [$0.name.rawValue, $0.address, $0.privateAddress ?? ""] }
        plainTexts = PlainTexts(
            names: services + nodes + databases + [known.name.rawValue, known.project.name])
    }

    mutating func note(_ text: String, at keys: [String]) {
        notes.append(Note(text: text, keys: keys))
    }

    /// Whether a text has a secret in it.
    func isSecret(_ text: String) -> Bool {
        redactor.redact(text) != text || SecretLooks.hasKeyAddress(text)
    }

    /// As it was placed, with nothing but who is where.
    func plainTopology() -> Topology {
        var draft = self
        return Topology(placing: draft.tree().desired, asSeenIn: observed)
    }

    mutating func tree() -> ManifestTree {
        notes = []
        var fields: [ManifestTree.Field] = [
            .init("apiVersion", "matriarch/v1"), .init("kind", "Cluster"),
            .init("name", known.name.rawValue),
        ]
        let project = known.project
        let isUsual = project.name == known.name.rawValue && project.givenNetwork == nil
        if !isUsual || project.directory != Project.usualDirectory(project.name) {
            let line = [
                ManifestTree.Field("name", project.name), .init("directory", project.directory),
            ]
            fields.append(
                .init(
                    "project",
                    line: line + (project.givenNetwork.map { [.init("network", $0)] } ?? [])))
        }
        fields.append(.init("nodes", nodesWithZones.map(Self.node)))
        var parts = [etcdBlock(), postgresBlock()]
        for kind in Components.known { parts.append(kind.imported(from: &self)) }
        parts += [supabaseBlock(), servicesBlock(), rolloutBlock()]
        tellUnsaid()
        fields.append(.init("secrets", secretFields))
        return ManifestTree(fields: fields + parts.compactMap(\.self))
    }

    static func node(_ node: Node) -> ManifestTree.Field {
        let ssh = node.ssh
        var login: [ManifestTree.Field] = []
        if let user = ssh.user { login.append(.init("user", user)) }
        if let port = ssh.port { login.append(.init("port", port)) }
        if ssh.sudo { login.append(.init(key: "sudo", value: .literal("true"))) }
        var fields: [ManifestTree.Field] = [.init("address", node.address)]
        if let address = node.privateAddress { fields.append(.init("privateAddress", address)) }
        if let zone = node.zone { fields.append(.init("zone", zone)) }
        if !login.isEmpty { fields.append(.init("ssh", line: login)) }
        return .init(node.name.rawValue, line: fields)
    }

    var secretFields: [ManifestTree.Field] {
        let first: [SecretName] = [
            known.postgres.superuserSecret, known.postgres.replicationSecret,
        ]
        return
            (first + secrets.values.keys.sorted().filter { !first.contains($0) } + unknownSecrets)
            .map {
                .init($0.rawValue, line: [.init("env", $0.variable)])
            }
    }

    /// Where the manifest speaks of a container.
    func keys(of place: Place) -> [String] {
        let name = place.address.service.rawValue
        if members[MemberName(name)] != nil { return ["postgres", "members", name] }
        if etcd[EtcdName(name)] != nil { return ["etcd", "members", name] }
        return isComponent(place.address.service) ? [name] : keys(ofService: name)
    }

    /// Whether the containers of this name are a component's.
    func isComponent(_ service: ServiceName) -> Bool {
        (others[service] ?? []).contains { Components().kind(of: $0.container) != nil }
    }
}
