/// The manifest of a new cluster, for servers that have none yet.
package struct NewManifest: Sendable {
    package var text: String
    /// What is worth knowing of the servers before anything is made there.
    package var notes: [String] = []
    /// Whether a server lacks something that `prepare` provides.
    package var needsPreparation = false

    /// Those of README, and of docs/setup/applications.md.
    static let images = (
        etcd: "quay.io/coreos/etcd:v3.5.33", postgres: "ghcr.io/zalando/spilo-18:4.1-p2",
        haproxy: "haproxy:3.2", pooler: "edoburu/pgbouncer:v1.26.1-p0"
    )

    /// The major version of Supabase's own images. Spilo's image also has a newer one.
    static let majorVersion = 17

    /// For the digests of these, to the first server that has docker.
    package static func questions(_ sight: ClusterSearch.Sight, for features: NewFeatures)
        -> [String: Question<String>]
    {
        let nodes = sight.observed.nodes.filter { $0.value.value?.dockerVersion != nil }
        guard let node = nodes.keys.min() else { return [:] }
        let monitoring = features.monitoring?.images(hasPooler: features.poolMode != nil) ?? []
        return
            ([images.etcd, images.postgres, images.haproxy, images.pooler] + monitoring.map(\.image))
            .reduce(into: [:]) {
                $0[$1] = ImageReference($1).digest(on: node)
            }
    }

    /// - Parameters:
    ///   - digests: what came of the `questions`.
    ///   - known: the servers under the names that they have in `sight`.
    ///   - sight: a look that found no compose project.
    package init(
        _ name: String, on known: Desired, _ sight: ClusterSearch.Sight,
        digests: [String: String] = [:], features: NewFeatures = NewFeatures()
    ) throws(NotEmpty) {
        var draft = NewDraft(name, on: known, sight, features: features)
        draft.digests = digests
        draft.look()
        guard draft.problems.isEmpty else { throw NotEmpty(problems: draft.problems) }
        // The first draft shows how many connections Supabase's services need.
        draft.sizing.serviceConnections = ConnectionBudget(try Self.decode(draft.text)).services
        text = draft.text
        let desired = try Self.decode(text)
        (notes, needsPreparation) = (draft.notes, draft.needsPreparation)
        var observed = sight.observed
        observed.nodes = zip(desired.nodes, known.nodes).reduce(into: [:]) {
            $0[$1.0.name] = sight.observed.nodes[$1.1.name]
        }
        let budget = Budget(Topology(placing: desired, asSeenIn: observed), observed)
        notes += budget.findings.map(\.sentence)
        notes += [draft.replicationNote].compactMap(\.self) + features.uploadNotes(of: name)
        notes += [desired.fragileAPIURL].compactMap(\.self)
        if features.poolMode.map({ $0 != .session }) == true {
            notes.append("through the pooler, \(PoolMode.restriction)")
        }
        if desired.undecided.contains(.backups) {
            notes.append(
                "the cluster has no backups, so status warns until you declare them or write backups: none"
                    + " (docs/operate/backups.md)")
        }
    }

    private static func decode(_ text: String) throws(NotEmpty) -> Desired {
        let decoded = ManifestDecoder.decode(Array(text.utf8), file: "manifest")
        let wrong = decoded.problems.filter { $0.severity == .error }.map(\.message)
        guard wrong.isEmpty, let desired = decoded.clusters.first else {
            throw NotEmpty(problems: wrong)
        }
        return desired
    }

    /// Why no new cluster can be there: a sentence each.
    package struct NotEmpty: Error, Equatable, Sendable {
        package var problems: [String]
    }
}

struct NewDraft {
    let name: String
    let nodes: [Node]
    let sight: ClusterSearch.Sight
    var problems: [String] = []
    var notes: [String] = []
    var digests: [String: String] = [:]
    var needsPreparation = false
    var features: NewFeatures
    var sizing: NewSizing
    var taken: Set<UInt16> = []
    var addresses: [NodeName: String] = [:]

    init(_ name: String, on known: Desired, _ sight: ClusterSearch.Sight, features: NewFeatures) {
        (self.name, nodes, self.sight, self.features) = (name, known.nodes, sight, features)
        let members = features.spreadOverZones(known.nodes.count).prefix(3)
        sizing = NewSizing(for: members.map { known.nodes[$0].name }, sight)
    }

    // MARK: - What is there

    mutating func look() {
        for servers in sight.observed.sharedServers {
            let logins = nodes.filter { servers.contains($0.name) }.map(\.address)
            problems.append("\(logins.joined(separator: " and ")) are the same server")
        }
        for node in nodes {
            switch sight.observed.nodes[node.name] {
            case .known(let seen): look(at: node, seen)
            case .unreachable(let reason), .notObserved(let reason):
                problems.append("\(node.address) could not be checked: \(reason)")
            case nil: problems.append("\(node.address) was not checked")
            }
        }
        findAddresses()
        checkLateAddresses()
        checkHandover()
        if !features.zones.isEmpty, features.zones.count != nodes.count {
            problems.append(
                "--zones names \(plural(features.zones.count, "zone")) for \(plural(nodes.count, "server")). Name one zone for each server, in the same order"
            )
        }
        if !digests.isEmpty {
            notes.append(
                "the images of PostgreSQL, etcd and the proxies are pinned by digest. To update one,"
                    + " change its tag, and replace or remove the digest")
        }
        if nodes.count > 3 {
            let idle = spreadOverZones.dropFirst(3).map { nodes[$0].address }.joined(
                separator: ", ")
            notes.append("nothing runs on \(idle) until you increase postgres.replicas")
        }
        if !hasTLS, features.hasSupabase || features.firewall != nil {
            problems.append(
                "\(features.hasSupabase ? "--supabase" : "--firewall") requires root on the servers."
                    + " Log in as root, or add --sudo")
        } else if !hasTLS {
            notes.append(
                "TLS requires root, so run matriarch init with --sudo. To do without TLS, add tls: none to the manifest"
            )
        }
    }

    var hasTLS: Bool { !sight.facts.values.contains(where: \.isUnprivileged) }

    private mutating func look(at node: Node, _ seen: ObservedNode) {
        let facts = sight.facts[node.name] ?? ServerFacts()
        let neighbours = seen.neighbours ?? []
        taken.formUnion(facts.ports)
        taken.formUnion(neighbours.flatMap(\.ports).map(\.host))
        if seen.dockerVersion == nil || seen.composeVersion == nil {
            let lack = seen.dockerVersion == nil ? "Docker" : "Docker Compose"
            needsPreparation = true
            notes.append(
                "\(node.address) does not have \(lack). To install it, run matriarch prepare")
        }
        let patroni = neighbours.filter(\.isPatroni).map(\.name)
        if !patroni.isEmpty || seen.strangeScope != nil {
            let what = patroni.isEmpty ? "Patroni" : patroni.joined(separator: ", ")
            problems.append(
                "\(node.address) already runs a cluster (\(what)). To manage that cluster, run matriarch import"
                    + " \(node.login)")
        }
        if !facts.programs.isEmpty {
            notes.append(
                "\(node.address) runs \(facts.programs.joined(separator: " and ")) outside Docker."
                    + " The new cluster will use other ports and will not interfere")
        }
        if let free = seen.freeSpace, free < .mebibytes(10 * 1024) {
            notes.append("\(node.address) has only \(free.rounded) of free disk space for Docker")
        }
    }

    private mutating func checkHandover() {
        let lacking = nodes.filter { sight.facts[$0.name]?.lacksHandover == true }
        guard nodes.count > 1, !lacking.isEmpty, !needsPreparation else { return }
        needsPreparation = true
        notes.append(
            "a reboot of \(lacking.map(\.address).abridged) does not hand the leader role over first."
                + " To change that, run matriarch prepare")
    }

    private mutating func checkLateAddresses() {
        let exposed = nodes.filter { node in
            let address = addresses[node.name] ?? (nodes.count > 1 ? node.address : nil)
            return address.flatMap { sight.facts[node.name]?.missingSetting(forLate: $0) } != nil
        }
        guard !exposed.isEmpty, !needsPreparation else { return }
        needsPreparation = true
        notes.append(
            "containers on \(exposed.map(\.address).abridged) stay down after a reboot if the server's address appears"
                + " after Docker has started. To prevent that, run matriarch prepare")
    }

    private mutating func findAddresses() {
        do {
            let found = try ServerAddresses(of: nodes, sight.facts, hasRoot: hasTLS)
            (addresses, features.usesPublicAddresses) = (found.toDeclare, found.arePublic)
        } catch {
            problems += error.problems
        }
        if nodes.count == 1, addresses.isEmpty, NetworkAddress(nodes[0].address) != .privateNetwork
        {
            closeOnlyServer(nodes[0])
        }
        guard features.usesPublicAddresses else { return }
        notes.append(
            "the servers have no private network, so they connect over their public addresses."
                + " The manifest requires TLS and enables the firewall (docs/setup/regions.md)")
        if features.clients.isEmpty {
            notes.append(
                "no application can connect until you add its address to firewall.clients")
        }
        if features.hasSupabase {
            notes.append("Supabase's Realtime is left out, because it cannot connect with TLS")
        }
    }

    /// Without a private address, PostgreSQL would accept logins from the internet.
    private mutating func closeOnlyServer(_ node: Node) {
        features.isOnlyServerPublic = hasTLS
        if !hasTLS {
            addresses[node.name] = "127.0.0.1"
            notes.append(
                "the server has no private address, so only its own programs can connect. A firewall that admits others requires root"
            )
        } else if features.clients.isEmpty {
            notes.append(
                "the server has no private address, so no application can connect until you add its address to firewall.clients"
            )
        }
    }

    var spreadOverZones: [Int] { features.spreadOverZones(nodes.count) }
}
