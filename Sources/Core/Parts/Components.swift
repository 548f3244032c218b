/// The parts with keys of their own that a cluster has, in the order of their kinds.
package struct Components: Hashable, Sendable {
    /// All there are: one line registers one.
    package static let known: [any DeclaredPart.Type] = [
        HAProxy.self, Pooler.self, Backups.self, TLS.self, Firewall.self, Migration.self,
        Monitoring.self, Clone.self, Sites.self,
    ]

    /// `known` with the components that their blocks declare.
    static let everyKind = Components().kinds

    /// Those that a manifest may declare; a test adds its own.
    private(set) var kinds: [any DeclaredPart.Type]
    private(set) var all: [any DeclaredPart] = [] {
        didSet { withContainers = all.compactMap { $0 as? any Component } }
    }
    private(set) var withContainers: [any Component] = []

    package init(kinds: [any DeclaredPart.Type] = Self.known) {
        self.kinds = kinds.flatMap { [$0] + $0.componentKinds.map { $0 as any DeclaredPart.Type } }
    }

    package init(_ components: any DeclaredPart...) {
        self.init()
        for component in components { add(component) }
    }

    package subscript<Kind: DeclaredPart>(kind: Kind.Type) -> Kind? {
        get { all.lazy.compactMap { $0 as? Kind }.first }
        set {
            all.removeAll { $0 is Kind }
            if let newValue { add(newValue) }
        }
    }

    mutating func add(_ part: any DeclaredPart) {
        all.append(part)
        let order = kinds.map { $0.service }
        all.sort { left, right in
            (order.firstIndex(of: left.service) ?? 0) < (order.firstIndex(of: right.service) ?? 0)
        }
    }

    /// The component that it is a container of, declared or not.
    /// - Parameter key: of a saved observation, whose commands are digests.
    func kind(of container: ObservedContainer, key: String? = nil) -> (any Component.Type)? {
        let kind = kinds.first { $0.service == container.service } as? any Component.Type
        guard let program = kind?.program else { return kind }
        let isSame = container.command?.elementsEqual(program) {
            ObservedText.isWord($0, for: $1, under: key)
        }
        return isSame == true ? kind : nil
    }
    /// Those whose names no service may have. A new part takes none away from the manifests that do without it.
    var namesTaken: [any DeclaredPart.Type] {
        kinds.filter { kind in
            declared(kind.service) != nil
                || (kind as? any Component.Type).map { $0.program == nil } == true
        }
    }
    func declared(_ service: ServiceName) -> (any DeclaredPart)? {
        all.first { $0.service == service }
    }
    /// Every file that any of them ever writes.
    var paths: [String] { kinds.flatMap { $0.paths } }

    /// Members of Postgres as files on the servers list them, of every node that has such a file: the
    /// one record of a member that outlives its key in etcd when its server cannot be reached, and that
    /// its server cannot change elsewhere.
    func listedMembers(_ observed: Observed) -> [NodeName: Set<ListedMember>] {
        let components = kinds.compactMap { $0 as? any Component.Type }
        return observed.nodes.compactMapValues { reading in
            guard let files = reading.value?.files else { return nil }
            let members = components.reduce(into: Set<ListedMember>()) {
                $0.formUnion($1.members(listedIn: files))
            }
            return members.isEmpty ? nil : members
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        left.all.map { AnyHashable($0) } == right.all.map { AnyHashable($0) }
    }
    package func hash(into hasher: inout Hasher) {
        for part in all { hasher.combine(AnyHashable(part)) }
    }
}

/// A member of Postgres with the place where others reach it.
package struct ListedMember: Hashable, Sendable {
    var name: MemberName
    var host: String
    var ports: MemberPorts
    /// It has its certificate, and its Patroni answers by HTTPS.
    var usesTLS = false
    /// `host:port` of Postgres, an IPv6 address in brackets.
    var endpoint: String { Endpoint(host, ports.postgres).authority }
}

extension ListedMember {
    init(_ name: MemberName, _ address: AdvertisedAddress) {
        self.init(
            name: name, host: address.host,
            ports: MemberPorts(postgres: address.postgres, patroni: address.patroni),
            usesTLS: address.usesTLS)
    }
}
