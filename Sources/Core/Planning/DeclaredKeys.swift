/// The manifest keys whose effect the servers would keep if the key were removed.
///
/// Containers and files are rendered from the manifest alone. Patroni's dynamic configuration, the catalog and
/// published ports also hold what others have set, so an apply records which of their keys the manifest has. A later
/// plan undoes the recorded keys that have left the manifest, and nothing else (`docs/decisions/0043`).
package struct DeclaredKeys: Codable, Equatable, Sendable {
    static let note = ServerNote<DeclaredKeys>("state/declared.json")

    var about: String? = "\(FileSpec.signature): manifest keys whose values outlast them"
    var keys: [String]

    /// A kind of recorded key. Its text is stored on the servers, and must not change.
    enum Key {
        /// A path in Patroni's dynamic configuration.
        case setting([String])
        case attribute(Catalog.Attribute, role: String)
        case login(role: String)
        case owner(database: String)
        case pinnedPorts(MemberName)
        /// The value is part of the key, because a change has to move the members too.
        case firstPorts(MemberPorts)
        case opening(Opening)
        /// A container without this key has the default of its server's docker, which a plan does not know.
        case sharedMemory(ServiceName, ByteCount)

        fileprivate static let settingPrefix = "postgres.configuration."
        fileprivate static let firstPortsPrefix = "postgres.ports="

        var text: String {
            switch self {
            case .setting(let path): Self.settingPrefix + path.joined(separator: ".")
            case .attribute(let attribute, let role): "postgres.roles.\(role).\(attribute.rawValue)"
            case .login(let role): "postgres.roles.\(role).login"
            case .owner(let database): "postgres.databases.\(database).owner"
            case .pinnedPorts(let member): "postgres.members.\(member).ports"
            case .firstPorts(let ports):
                "\(Self.firstPortsPrefix)\(ports.postgres),\(ports.patroni)"
            case .opening(let opening): opening.rawValue
            case .sharedMemory(let service, let size): "\(service).sharedMemory=\(size.bytes)"
            }
        }
    }

    /// The keys that admit more connections. An adopted cluster may be as open without ever having had them.
    enum Opening: String, CaseIterable {
        case patroni = "postgres.exposePatroni"
        case clients = "haproxy.exposeClients"
        case stats = "haproxy.exposeStats"
        case plaintext = "tls.clients=allow"

        fileprivate func isDeclared(in desired: Desired) -> Bool {
            switch self {
            case .patroni: desired.postgres.exposesPatroni
            case .clients: desired.haproxy?.exposesClients == true
            case .stats: desired.haproxy?.exposesStats == true
            case .plaintext: desired.tls?.isRequired == false
            }
        }
    }

    init(keys: Set<String>) { self.keys = keys.sorted() }

    package init(_ desired: Desired) {
        let postgres = desired.postgres
        var keys = Self.settings(in: postgres.configuration) + [.firstPorts(postgres.firstPorts)]
        keys += postgres.members.filter { $0.ports != nil }.map { .pinnedPorts($0.name) }
        keys += Opening.allCases.filter { $0.isDeclared(in: desired) }.map { .opening($0) }
        keys += postgres.catalog.databases.filter { $1.owner != nil }.keys.map {
            .owner(database: $0)
        }
        let resources =
            desired.etcd.members.map { ($0.name.service, desired.etcd.resources) }
            + desired.components.withContainers.map { ($0.service, $0.resources) }
            + desired.services.map { ($0.name, $0.resources) }
        keys += resources.compactMap { name, limits in
            limits.sharedMemory.map { .sharedMemory(name, $0) }
        }
        for (name, role) in postgres.catalog.roles {
            keys += role.attributes.filter(\.value).keys.map { .attribute($0, role: name) }
            if role.mayLogIn == true, role.password == nil { keys.append(.login(role: name)) }
        }
        self.init(keys: Set(keys.map(\.text)))
    }

    /// A `null` counts only if it deletes a value that a new cluster has.
    private static func settings(in configuration: JSONValue) -> [Key] {
        ConfigurationDifference.leaves(of: configuration, live: PatroniSettings.first)
            .filter { ($0.new ?? $0.old).map { $0.object == nil } ?? false }
            .flatMap { leaf -> [Key] in
                let isOfSlot = leaf.path.count > 2 && PermanentSlots.keys.contains(leaf.path[0])
                return [.setting(leaf.path)]
                    + (isOfSlot ? [.setting(Array(leaf.path.prefix(2)))] : [])
            }
    }
}

/// The `DeclaredKeys` that the servers have recorded, and that the manifest no longer has.
struct RemovedKeys: Hashable, Sendable {
    private var recorded: Set<String> = []
    private var removed: Set<String> = []

    init() {}

    /// A server that was unreachable during an apply has an older record, so all of the members' servers count. The
    /// other servers have no say in PostgreSQL's settings (S14).
    init(_ desired: Desired, _ observed: Observed) {
        let records = desired.memberNodes.compactMap { observed.nodes[$0]?.value?.declaredKeys }
        recorded = Set(records.joined())
        // The first records have no ports. Members that already have the declared ones do not move.
        if !records.isEmpty, !recorded.contains(where: Self.isOfFirstPorts) {
            recorded.insert(DeclaredKeys.Key.firstPorts(Postgres.standard.firstPorts).text)
        }
        removed = recorded.isEmpty ? [] : recorded.subtracting(DeclaredKeys(desired).keys)
    }

    func contains(_ key: DeclaredKeys.Key) -> Bool { removed.contains(key.text) }

    /// The record to keep while a plan is not completely applied.
    func joined(with declared: DeclaredKeys) -> DeclaredKeys {
        DeclaredKeys(keys: recorded.union(declared.keys))
    }

    var hasOpening: Bool { DeclaredKeys.Opening.allCases.contains { contains(.opening($0)) } }

    var hasFirstPorts: Bool { removed.contains(where: Self.isOfFirstPorts) }

    private static func isOfFirstPorts(_ key: String) -> Bool {
        key.hasPrefix(DeclaredKeys.Key.firstPortsPrefix)
    }

    /// The paths in Patroni's dynamic configuration, in order. Only the names of parameters contain dots.
    var settings: [[String]] {
        let (prefix, parameters) = (DeclaredKeys.Key.settingPrefix, "postgresql.parameters.")
        return removed.sorted().filter { $0.hasPrefix(prefix) }.map { key in
            let path = key.dropFirst(prefix.count)
            return path.split(separator: ".", maxSplits: path.hasPrefix(parameters) ? 2 : .max)
                .map(String.init)
        }
    }
}

extension ObservedNode {
    /// The keys in the server's `DeclaredKeys`; `nil` if it has no such record.
    var declaredKeys: Set<String>? { settings(in: DeclaredKeys.note.path).map { Set($0.keys) } }
}

extension Look {
    /// The record before the plan's first step. It already has the new keys, because a revert is most likely after an
    /// apply that has failed halfway.
    var keysBeforeApply: DeclaredKeys {
        topology.removedKeys.joined(with: DeclaredKeys(topology.desired))
    }

    /// The record once the plan is empty. A removed key leaves it only after everything has been compared.
    var keysAfterApply: DeclaredKeys {
        let isCompared =
            plan.notCompared.isEmpty && observed.configuration?.value != nil
            && reached.count == topology.desired.nodes.count
        return isCompared ? DeclaredKeys(topology.desired) : keysBeforeApply
    }
}
