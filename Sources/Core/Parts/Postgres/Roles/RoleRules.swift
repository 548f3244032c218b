/// `from` and `tls` of roles, as lines of `pg_hba` that stand before all others. PgBouncer reads the same kind.
struct RoleRules {
    private let isForPooler: Bool
    /// Roles with the same rules share their lines.
    private let groups: [(rule: Rule, roles: [String])]

    private struct Rule: Hashable {
        /// `nil`: all.
        var networks: [String]?
        var hasServers = false
        /// One of the services that have its password comes through PgBouncer.
        var isPooled = false
        var needsTLS: Bool
    }

    /// In `from`: the cluster's servers, and docker's networks on them.
    static let servers = "servers"
    /// Follows them in a member's rules. load_settings.py knows it, too.
    static let end = "# The rules above are those of postgres.roles."
    /// Follows that, where Spilo's own rules would do but for these.
    static let standIn = "# Those below are as Spilo has them."
    /// Postgres' word for its own network: docker's.
    static let ownNetwork = "samenet"

    /// PgBouncer has no such word. Docker takes its networks from these, and so do others.
    private static let dockersNetworks = ["172.16.0.0/12", "192.168.0.0/16"]

    init(_ desired: Desired, isForPooler: Bool = false) {
        self.isForPooler = isForPooler
        var names: [Rule: [String]] = [:]
        for (name, role) in desired.postgres.catalog.roles where role.hasRules {
            var rule = Rule(needsTLS: role.needsTLS)
            if let from = role.from {
                rule.hasServers = from.contains(Self.servers)
                rule.isPooled =
                    isForPooler && desired.services(of: role).contains(where: \.usesPooler)
                let all = from + (rule.hasServers ? Self.addresses(of: desired) : [])
                // PostgreSQL ignores host bits, but PgBouncer never matches a rule that has them.
                let networks = all.filter { $0 != Self.servers }.map(\.asNetwork).map {
                    isForPooler && AddressRange.hasHostBits($0)
                        ? AddressRange($0)?.description ?? $0 : $0
                }
                rule.networks = Set(networks).sorted()
            }
            names[rule, default: []].append(name)
        }
        groups = names.map { ($0.key, $0.value.sorted()) }.sorted { $0.1[0] < $1.1[0] }
    }

    var isEmpty: Bool { groups.isEmpty }

    /// The first of these networks that has a server of the cluster.
    static func networkWithServer(_ from: [String], in desired: Desired) -> String? {
        from.first { addresses(of: desired).contains(where: $0.includes) }
    }

    private static func addresses(of desired: Desired) -> [String] {
        desired.nodesOfAllSites.map(\.advertisedAddress).filter(\.isAddressLiteral).map(\.asNetwork)
    }

    /// They let nobody in whom the later rules would refuse.
    /// - Parameter plain: who may connect without TLS by the later rules: networks, `all`, or `ownNetwork`.
    func lines(plain: [String]) -> [String] {
        groups.flatMap { rule, roles in
            // Before PostgreSQL 14 a line has 8192 bytes.
            stride(from: 0, to: roles.count, by: 100).flatMap { first in
                let users = roles[first...].prefix(100).map { "\"\($0)\"" }.joined(separator: ",")
                var lines = rule.needsTLS ? ["hostnossl all \(users) all reject"] : []
                guard let networks = rule.networks else { return lines }
                let docker =
                    !isForPooler ? [Self.ownNetwork] : rule.isPooled ? Self.dockersNetworks : []
                for network in networks + (rule.hasServers ? docker : []) {
                    let isPlain = plain.contains {
                        $0 == "all" || $0 == network || $0.includes(network: network)
                    }
                    lines.append("\(isPlain ? "host" : "hostssl") all \(users) \(network) md5")
                }
                return lines + ["host all \(users) all reject"]
            }
        }
    }

    /// The way back, from the rules that a member has.
    static func roles(in lines: [String], of desired: Desired) -> [String: Catalog.Role] {
        guard let last = lines.firstIndex(of: end) else { return [:] }
        var roles: [String: Catalog.Role] = [:]
        for words in lines[..<last].map({ $0.split(separator: " ") }) where words.count == 5 {
            for name in words[2].split(separator: ",").map({ $0.filter { $0 != "\"" } }) {
                var role = roles[name] ?? Catalog.Role()
                if words[0] == "hostnossl" { role.needsTLS = true }
                if words[4] != "reject" { role.from = (role.from ?? []) + [String(words[3])] }
                if let from = role.from, from.last == ownNetwork {
                    let own = addresses(of: desired)
                    role.from = from.dropLast().filter { !own.contains($0) } + [servers]
                }
                roles[name] = role
            }
        }
        return roles
    }

    /// A member's new settings in the manifest's words, where nothing but these rules differs.
    static func causes(of change: FieldChange, in desired: Desired) -> [Cause] {
        let sides = [change.old, change.new].compactMap(\.literal).compactMap {
            try? JSONText.value(of: $0.utf8)
        }
        let cleared = JSONValue.object(["postgresql": .object(["pg_hba": .null])])
        guard sides.count == 2, sides[0].merged(with: cleared) == sides[1].merged(with: cleared)
        else { return [change.cause] }
        let lines = sides.map { ($0["postgresql"]?["pg_hba"]?.array ?? []).compactMap(\.string) }
        // Empty where they are Spilo's.
        let later = lines.map { $0.contains(standIn) ? [] : $0.split(separator: end).last ?? [] }
        guard later[0] == later[1] else { return [change.cause] }
        let both = lines.map { roles(in: $0, of: desired) }
        let causes = Set(both.flatMap(\.keys)).sorted().flatMap { name in
            let from = both.map { $0[name]?.from?.asValue ?? .placeholder(.anywhere) }
            let tls = both.map { FieldValue.text("\($0[name]?.needsTLS == true)") }
            return [("from", from), ("tls", tls)].filter { $1[0] != $1[1] }
                .map { Cause.field("\(name).\($0)", from: $1[0], to: $1[1]) }
        }
        return causes.isEmpty ? [change.cause] : causes
    }
}

extension String {
    /// An address alone is a network of one.
    fileprivate var asNetwork: String { holds("/") ? self : self + (holds(":") ? "/128" : "/32") }
}
