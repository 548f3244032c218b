/// Connections without TLS: whoever is on their way can read what they carry, and try passwords.
///
/// They are for private networks. Where others reach the database too, those have to use TLS, unless the
/// manifest says who may do without.
enum PlainConnections {
    /// Spilo's variable. Where the manifest has it, that counts.
    static let variable = Spilo.variables.allowsPlainConnections

    static let privateNetworks = [
        "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "169.254.0.0/16",
        // Of VPNs, too.
        "100.64.0.0/10", "fc00::/7", "fe80::/10",
    ]

    /// Whoever is there may connect without TLS: private networks, and the servers themselves.
    static func networks(of desired: Desired) -> [String] {
        let servers = Set(
            desired.nodesOfAllSites.flatMap { [$0.address, $0.privateAddress ?? $0.address] })
        return privateNetworks
            + servers.filter { NetworkAddress($0) == .everyones }.sorted().map {
                $0 + ($0.utf8.contains(UInt8(ascii: ":")) ? "/128" : "/32")
            }
    }

    /// Spilo's own rules of access, but for who may connect without TLS.
    ///
    /// - Parameter people: the role whose members log in by a token, where there is one.
    static func rules(for networks: [String], people: String?, replicas: String)
        -> [String]
    {
        func host(_ kind: String, _ place: String) -> [String] {
            (people.map { ["hostssl all +\($0) \(place) pam"] } ?? [])
                + ["\(kind) all all \(place) md5"]
        }
        return ["local all all trust"] + host("host", "127.0.0.1/32") + host("host", "::1/128")
            + ["local replication \(replicas) trust", "hostssl replication \(replicas) all md5"]
            + host("hostssl", "all") + networks.map { "hostnossl all all \($0) md5" }
    }
}

extension ContainerBuilder {
    /// Rules of access for a member that others than private networks reach, or where roles have some; `nil`:
    /// Spilo's own will do.
    func accessRules(
        of member: PlacedMember, _ environment: [String: DeclaredText]
    ) -> [String]? {
        func value(_ name: String) -> String? {
            guard case .known(let text)? = environment[name], !text.reveal().isEmpty else {
                return nil
            }
            return text.reveal()
        }
        let variable = PlainConnections.variable
        let takesPlain = value(variable) != nil
        let isClosed = takesPlain && topology.needsTLS(member.address, .postgres(member.name))
        let roles = RoleRules(desired)
        guard isClosed || !roles.isEmpty else { return nil }
        let isDeclared = desired.postgres.environment(of: member.pin)[variable] != nil
        // Docker's network may be another than the usual ones.
        let plain =
            isClosed && !isDeclared
            ? PlainConnections.networks(of: desired) + [RoleRules.ownNetwork]
            : takesPlain ? ["all"] : []
        let rules = PlainConnections.rules(
            for: plain,
            people: value("PAM_OAUTH2") == nil ? nil : value("HUMAN_ROLE") ?? "zalandos",
            replicas: desired.postgres.replicationUser
        )
        guard !roles.isEmpty else { return rules }
        return roles.lines(plain: plain) + [RoleRules.end]
            + (isClosed ? [] : [RoleRules.standIn]) + rules
    }
}

extension Desired {
    /// Whether others than private networks may reach the database at this container.
    ///
    /// - Parameter open: ports that it has besides what the manifest says.
    func isReachedByStrangers(
        _ address: ContainerAddress, _ role: ContainerRole, through open: [PortMapping]
    ) -> Bool {
        guard let node = node(address.node) else { return false }
        let isOnEveryAddress: Bool
        switch role {
        case .postgres:
            isOnEveryAddress = open.contains {
                $0.isOnEveryAddress && $0.container == ContainerPort.postgres
            }
        case .component where address.service == Pooler.service:
            isOnEveryAddress = open.contains(where: \.isOnEveryAddress)
        case .component:
            guard let haproxy, address.service == HAProxy.service else { return false }
            isOnEveryAddress =
                haproxy.exposesClients
                || open.contains { $0.isOnEveryAddress && $0.container != haproxy.statsPort }
        case .etcd, .service: return false
        }
        let place = isOnEveryAddress ? nil : clientAddress(of: node)
        return NetworkAddress(place ?? node.address) != .privateNetwork
    }

    /// The manifest has it that nobody connects to this member without TLS.
    func refusesPlainConnections(_ role: ContainerRole) -> Bool {
        guard case .postgres(let name) = role else { return false }
        let pin = postgres.members.first { $0.name == name }
        guard let template = postgres.environment(of: pin)[PlainConnections.variable] else {
            return false
        }
        switch template.segments.first {
        case nil: return true
        case .literal(let text)?: return template.segments.count == 1 && SpiloSwitches.saysNo(text)
        default: return false
        }
    }

    /// If the manifest says who needs TLS, the members enforce that, and HAProxy has no rules of its own.
    func decidesOnTLS(_ address: ContainerAddress) -> Bool {
        address.service != HAProxy.service || leavesPlainConnections
    }

    /// The manifest leaves it to Matriarch who may connect without TLS.
    var leavesPlainConnections: Bool {
        postgres.environment[PlainConnections.variable] == nil
            && postgres.spiloConfiguration["postgresql"]?["pg_hba"] == nil
    }
}

extension Topology {
    /// Whether others than private networks reach the database there, and have to use TLS.
    func needsTLS(_ address: ContainerAddress, _ role: ContainerRole) -> Bool {
        let exposure = exposures[address]
        return exposure?.takesPlain != true
            && desired.isReachedByStrangers(address, role, through: exposure?.ports ?? [])
    }
}

extension ObservedNode {
    /// Whether a member of Postgres or HAProxy lets everybody connect without TLS: it has no rules for that,
    /// as older versions and people make it.
    func takesPlainConnections(_ container: ObservedContainer) -> Bool {
        guard container.service == HAProxy.service, container.takesPlainConnections == nil else {
            return container.isWithoutAccessRules
        }
        return files[HAProxy.configurationPath]?.content.holds(ProxyText.refusal) != true
    }

    /// The same of one whose container is gone, by the files that are left. A member may come back by another
    /// name.
    func tookPlainConnections(_ service: ServiceName) -> Bool {
        // Its rules were there from its first version on.
        if service == Pooler.service { return false }
        if service == HAProxy.service {
            guard case .plain(let text)? = files[HAProxy.configurationPath]?.content else {
                return false
            }
            return !text.reveal().holds(ProxyText.refusal)
        }
        let texts = files.filter {
            $0.key == Project.composePath || EnvironmentFile.service(of: $0.key) != nil
        }.values.map(\.content)
        return texts.contains { $0.holds(Spilo.variables.configuration) }
            && !texts.contains { $0.holds("pg_hba") && !$0.holds(RoleRules.standIn) }
    }
}

extension ObservedContainer {
    /// The same of a member alone.
    var isWithoutAccessRules: Bool {
        if let takesPlainConnections { return takesPlainConnections }
        switch variable(PlainConnections.variable) {
        case nil: return false
        case .plain(let text)? where text.isEmpty: return false
        default:
            guard case .plain(let text)? = environment[Spilo.variables.configuration],
                text.reveal().holds("pg_hba"), !text.reveal().holds(RoleRules.standIn)
            else { return true }
            let settings = JSONValue(spiloConfiguration: text.reveal())
            return settings?["postgresql"]?["pg_hba"] == nil
        }
    }
}

extension ObservedText {
    /// Nobody knows what a digest was made of.
    fileprivate func holds(_ word: String) -> Bool {
        if case .plain(let text) = self { text.reveal().holds(word) } else { false }
    }
}
