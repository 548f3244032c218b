/// What runs on servers, as the manifest that describes it. No secret is in any of its texts.
package struct ImportedManifest: Sendable {
    package var text: String
    /// What was chosen, and what no manifest can say: a sentence each.
    package var notes: [String]
    /// For the user's shell: `export SUPERUSER_PASSWORD="$(…)"`, which reads it from its server.
    package var exports: [String]
    /// Settings that stand in it as text, by their blocks: a person may know one to be a secret.
    package var texts: [String]
    /// Why no plan can be made with it yet.
    package var problems: [String]
    /// The secrets as they run, to plan with.
    package var secrets: Secrets

    /// - Parameters:
    ///   - known: the cluster's servers and members, as `ClusterSearch` found them.
    ///   - databases: the largest first.
    package init(of known: Desired, _ observed: Observed, databases: [String]) {
        var draft = ManifestDraft(known, observed, databases)
        draft.findPasswords()
        // What a plain manifest gives by itself need not be said.
        draft.findSupabaseSecrets(draft.plainTopology())
        draft.blueprint = try? Blueprint(topology: draft.plainTopology(), secrets: draft.allSecrets)
        var tree = draft.tree()
        let wrong = tree.settle().map(\.message)
        let desired = tree.desired
        problems = wrong + draft.unkept(in: desired) + draft.falseMembers(in: desired)
        let needed = desired.neededSecrets
        draft.secrets.keep { needed[$0] != nil }
        exports = draft.secrets.exports
        for (name, variable) in ManifestDraft.users(of: known.postgres)
        where draft.secrets.values[name] == nil {
            draft.note(
                "no container shows the password \(name) (\(variable)). If nobody ever set one, it is"
                    + " Spilo's own, which everybody knows: change it first. Then set \(name.variable)"
                    + " to it yourself", at: ["secrets", name.rawValue])
        }
        for (name, service) in draft.secrets.hidden {
            draft.note(
                "no command here can read the secret \(name) of \(service). Set \(name.variable) to it"
                    + " yourself", at: ["secrets", name.rawValue])
        }
        // Those that are needed are known last.
        for index in tree.fields.indices where tree.fields[index].key == "secrets" {
            tree.fields[index].value = .fields(draft.secretFields)
        }
        let faults = tree.faults.map { path, fault in
            fault.hasPrefix(path) ? fault : "\(path) is left out: \(fault)"
        }
        notes = (draft.notes.map(\.text) + faults).map(\.withoutCommands)
        // The others stand where they belong.
        let general = draft.notes.filter { !tree.comment($0.text, at: $0.keys) }
        texts = tree.settingsAsText.map(\.withoutCommands)
        tree.head = Self.head(of: known, exports, general.map(\.text))
        text = tree.text
        secrets = draft.allSecrets
    }

    private static func head(
        of known: Desired, _ exports: [String], _ notes: [String]
    ) -> [String] {
        let servers = known.nodes.map(\.address).joined(separator: ", ")
        var lines = [
            "What runs on \(servers), as `matriarch import` found it. Now: matriarch plan"
        ]
        if !exports.isEmpty {
            lines += [
                "",
                "Its secrets are on the servers. These commands read them from there, until their containers are recreated:",
                "",
            ]
            lines += exports.map { "  \($0)" }
        }
        if !notes.isEmpty {
            lines += [""] + notes.map { "- \($0)" }
        }
        return lines
    }
}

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

    /// What a plan would take for members of Postgres, and is none.
    fileprivate func falseMembers(in desired: Desired) -> [String] {
        others.values.joined().filter { desired.isMember($0.container, isKnown: false) }
            .map(\.address).sorted().map { address in
                "\(address) is no member, but has a member's settings, and the manifest can't have it."
                    + " Take the variable SCOPE from it, or move it to another compose project. Then"
                    + " import again"
            }
    }

    /// A new container could not follow the others, or they not it.
    fileprivate func unkept(in desired: Desired) -> [String] {
        (members.values.map(\.self) + etcd.values).sorted { $0.address < $1.address }.compactMap {
            place in
            if known.isSingleNode, place.container.isOnServersNetwork {
                return "\(place.address) uses the server's own network, and on a single server"
                    + " members need one of docker's. Recreate each by hand without network_mode"
                    + " and with its ports published, the leader last. Then import again"
            }
            guard place.container.scope != nil else { return nil }
            return place.container.otherUser(than: desired.postgres).map {
                "\(place.address) has \($0). \(IdentityStage.knownUsers)"
            }
        }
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
        fields.append(.init("nodes", known.nodes.map(Self.node)))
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

    /// What members would lack once they are made anew. Other containers with such things stay as they are.
    private mutating func tellUnsaid() {
        let places = (members.values.map(\.self) + etcd.values).sorted { $0.address < $1.address }
        let names = places.flatMap(unsaid).filter { $0.hasPrefix(Self.ownName) }
        if !names.isEmpty {
            note(
                "containers have names of their own (\(Set(names).sorted().joined(separator: ", "))). New"
                    + " ones are called \(known.project.name)-SERVICE-1, so change scripts that use the old"
                    + " names", at: ["project"])
        }
        let shared = places.filter(\.container.isOnServersNetwork).map(\.address.service.rawValue)
        if !shared.isEmpty, !known.isSingleNode {
            note(
                "\(shared.joined(separator: ", ")) use their servers' own network. New containers"
                    + " publish the same ports from a network of docker's. Postgres then sees an address"
                    + " of that network for clients on its own server, and not 127.0.0.1",
                at: ["postgres"])
        }
        for place in places {
            let unsaid = unsaid(of: place).filter { !$0.hasPrefix(Self.ownName) }
            guard !unsaid.isEmpty else { continue }
            note(
                "\(place.address) has \(unsaid.joined(separator: ", ")). No manifest can say that, so"
                    + " a new container will not have it", at: keys(of: place))
        }
    }

    private static let ownName = "container_name: "

    /// What somebody may rely on, and a new container would not have.
    func lack(_ place: Place) -> String? {
        let lack = unsaid(of: place).filter {
            $0 != "\(Self.ownName)\(place.container.service)" && !$0.hasPrefix("logging: ")
                && !$0.hasPrefix("ulimits: ")
        }
        return lack.isEmpty ? nil : lack.joined(separator: ", ")
    }

    /// What a container that we did not make has, and no manifest can say.
    private func unsaid(of place: Place) -> [String] {
        guard place.container.managedBy == nil else { return [] }
        let networks = (place.container.networks ?? []).filter {
            $0 != known.project.network && $0 != "host"
        }
        let isMember = members[MemberName(place.address.service.rawValue)] != nil
        let taken = place.container.setByEntrypoint.map {
            $0.isEmpty ? "" : " (the manifest has what it sets: \($0.joined(separator: ", ")))"
        }
        let entrypoint = "an entrypoint of its own" + (taken ?? " (nobody could read what it sets)")
        return (place.container.extras?.unsaid ?? [])
            + (isMember && place.container.command != nil ? [entrypoint] : [])
            + (networks.isEmpty ? [] : ["networks: [\(networks.joined(separator: ", "))]"])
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

extension String {
    /// S14: a server's words may be in a note. Wherever it is wrapped, no line of it looks like a command to
    /// paste.
    var withoutCommands: String { replacing("export ", with: "export_") }
}
