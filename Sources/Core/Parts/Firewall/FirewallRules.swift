import FoundationEssentials

/// Who may reach which port of one server. Other ports are left as they are: SSH, and those of services.
struct FirewallRules: Hashable, Sendable, Codable {
    var servers: [String]
    var clients: [String]
    var monitoring: [String]
    /// Published ports, by who may reach them besides the servers.
    var forClients: [UInt16] = []
    var forMonitoring: [UInt16] = []
    var forServers: [UInt16] = []
    /// The same inside of containers. Before docker 28 a neighbour reaches these past all published ones.
    var inside: [UInt16] = []
    /// Restored copies of backups answer there.
    var hasCopies = false
    /// Ports in the range for restored copies that stay open, as SSH or a service uses them; `nil`: none.
    var openAmongCopies: [UInt16]?

    var ports: [UInt16] { Set(forClients + forMonitoring + forServers).sorted() }

    /// Who calls from one of these counts as a stranger, also a server: so `verify` can try the rules.
    static let strangersPorts = "900-999"
    static let copiesPorts: ClosedRange<UInt16> = 5532...5631
    private static let heading = "# rules: "
}

extension FirewallRules {
    /// - Parameters:
    ///   - mayHaveCopies: restored copies outlive the manifest's `backups`.
    ///   - sshPorts: as the server reports them.
    init(
        _ firewall: Firewall, on node: NodeName, _ topology: Topology, mayHaveCopies: Bool = false,
        sshPorts: [UInt16] = []
    ) {
        let desired = topology.desired
        let addresses = desired.nodesOfAllSites.flatMap { [$0.address, $0.advertisedAddress] }
        self.init(
            servers: addresses.filter(TextRule.network.isMet) + firewall.servers,
            clients: firewall.clients,
            monitoring: firewall.monitoring,
            hasCopies: mayHaveCopies || desired.components[Backups.self] != nil)
        for container in desired.containers(of: topology.members)
        where container.address.node == node {
            for port in container.ports {
                guard let list = Self.list(for: port, of: container) else { continue }
                inside.append(port.container)
                if let published = port.published { self[keyPath: list].append(published.host) }
            }
        }
        let open = topology.portsTakenFromCopies(on: node).union(
            sshPorts.filter(Self.copiesPorts.contains)
        )
        .subtracting(ports)
        if hasCopies, !open.isEmpty { openAmongCopies = open.sorted() }
        self = joined(with: self)
    }

    /// `nil`: it is for everybody.
    private static func list(
        for port: DeclaredPort, of container: DeclaredContainer
    ) -> WritableKeyPath<Self, [UInt16]>? {
        switch (container.role, port.path.last) {
        case _ where port.path.first == Monitoring.service.rawValue: \.forMonitoring
        case (.etcd, _): \.forServers
        case (.service, _): port.audience == .cluster ? \.forServers : nil
        case (_, "gateway"): nil
        case (_, "patroni"), (_, "stats"): \.forMonitoring
        case (.postgres, _), (.component, _): \.forClients
        }
    }

    /// Those in the server's file; `nil`: it has none that this program wrote.
    init?(on node: ObservedNode) {
        let lines = node.files[Firewall.path]?.content.reveal()?.split(separator: "\n") ?? []
        guard let line = lines.first(where: { $0.hasPrefix(Self.heading) }) else { return nil }
        self.init(json: String(line.dropFirst(Self.heading.count)))
    }

    /// S14: nothing but addresses gets from a server into rules.
    init?(json text: String) {
        guard text.utf8.count < 1 << 20,
            let rules = try? JSONDecoder().decode(Self.self, from: Data(text.utf8)),
            (rules.servers + rules.clients + rules.monitoring).allSatisfy(TextRule.network.isMet)
        else { return nil }
        self = rules
    }

    var json: String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        // Texts, numbers and lists of them can always be encoded.
        return String(decoding: (try? encoder.encode(self)) ?? Data(), as: UTF8.self)
    }

    /// For the time of a plan: servers that leave still take part, and ports that go are still closed.
    func joined(with old: Self) -> Self {
        var both = self
        both.servers = Set(servers + old.servers).sorted()
        (both.clients, both.monitoring) = (Set(clients).sorted(), Set(monitoring).sorted())
        for list in [\Self.forClients, \.forMonitoring, \.forServers, \.inside] {
            both[keyPath: list] = Set(self[keyPath: list] + old[keyPath: list]).sorted()
        }
        if old.hasCopies, !hasCopies {
            (both.hasCopies, both.openAmongCopies) = (true, old.openAmongCopies)
        }
        return both
    }

    func closes(_ port: UInt16) -> Bool {
        ports.contains(port) || copiesRanges.contains { $0.contains(port) }
    }

    /// The range for restored copies, without the ports in it that are for others than clients.
    private var copiesRanges: [ClosedRange<UInt16>] {
        guard hasCopies else { return [] }
        let others = Set((openAmongCopies ?? []) + forServers + forMonitoring)
        return Self.copiesPorts.filter { !others.contains($0) }.reduce(into: []) { ranges, port in
            if let last = ranges.last, last.upperBound + 1 == port {
                ranges[ranges.count - 1] = last.lowerBound...port
            } else {
                ranges.append(port...port)
            }
        }
    }

    private static func text(_ range: ClosedRange<UInt16>) -> String {
        range.count == 1 ? "\(range.lowerBound)" : "\(range.lowerBound)-\(range.upperBound)"
    }

    /// What differs from those before, for people.
    func changes(from old: Self?) -> [Cause] {
        func lines(_ rules: Self?) -> [FieldValue] {
            [
                rules?.servers, rules?.clients, rules?.monitoring, rules?.ports.map(String.init),
                old == nil ? nil : rules?.copiesRanges.map(Self.text),
            ]
            .map { FieldValue(listing: $0 ?? []) }
        }
        return zip(
            [
                "servers", "clients", "monitoring", "closed ports",
                "closed ports for restored copies",
            ], zip(lines(old), lines(self))
        )
        .filter { $1.0 != $1.1 }.map { .field($0, from: $1.0, to: $1.1) }
    }

    static func table(of project: Project) -> String { "matriarch_\(project.name)" }

    /// For `nft -f`, which replaces the table in one step. Docker rewrites addresses at priority -100.
    func file(of desired: Desired) -> FileSpec {
        func set(_ ports: [UInt16], _ ranges: [ClosedRange<UInt16>] = []) -> String? {
            // Intervals may not overlap.
            let single = ports.filter { port in !ranges.contains { $0.contains(port) } }
            let all = single.map(String.init) + ranges.map(Self.text)
            return all.isEmpty ? nil : "tcp dport { \(all.joined(separator: ", ")) }"
        }
        func accept(_ networks: [String], at ports: String?) -> [String] {
            guard let ports else { return [] }
            return networks.map { "\($0.holds(":") ? "ip6" : "ip") saddr \($0) \(ports) accept" }
        }
        let copies = copiesRanges
        let closed = set(ports, copies)
        var rules = [
            "iif lo accept", #"iifname "docker0" accept"#, #"iifname "br-*" accept"#,
            "ct direction reply accept",
        ]
        rules += set(inside).map { [#"fib daddr oifname "br-*" \#($0) drop"#] } ?? []
        // Restored copies are on Docker's default network.
        if hasCopies { rules.append(#"fib daddr oifname "docker0" tcp dport 5432 drop"#) }
        rules.append("fib daddr type != local accept")
        rules += closed.map { ["tcp sport \(Self.strangersPorts) \($0) drop"] } ?? []
        rules += accept(servers, at: closed) + accept(clients, at: set(forClients, copies))
        rules += accept(monitoring, at: set(forMonitoring)) + (closed.map { ["\($0) drop"] } ?? [])
        let table = "table inet \(Self.table(of: desired.project))"
        let text = """
            # \(FileSpec.signature) for cluster \(desired.name).
            # Edit the manifest instead; changes here are overwritten.
            \(Self.heading)\(json)
            \(table)
            delete \(table)
            \(table) {
              chain published {
                type filter hook prerouting priority -110; policy accept;
            \(rules.map { "    \($0)\n" }.joined())  }
            }

            """
        return FileSpec(path: Firewall.path, content: ResolvedText(text))
    }
}

extension Topology {
    /// The ports in the range for restored copies that the manifest gives to SSH or to a container on a server.
    func portsTakenFromCopies(on node: NodeName) -> Set<UInt16> {
        let published = desired.containers(of: members).filter { $0.address.node == node }
            .flatMap(\.ports).compactMap(\.published).filter { $0.transport == .tcp }.map(\.host)
        let ssh = [desired.node(node)?.ssh.port].compactMap(\.self)
        return Set((published + ssh).filter(FirewallRules.copiesPorts.contains))
    }
}
