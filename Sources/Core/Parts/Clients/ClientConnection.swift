/// What an application needs to connect to a cluster as one role.
package struct ClientConnection: Sendable {
    /// The component that clients connect to.
    package enum Route: String, CaseIterable, Sendable { case pooler, haproxy }

    /// The servers and the port of one component.
    private struct Entrance {
        var route: Route
        var hosts: [String]
        var addresses: [String]
        var port: UInt16

        init(_ route: Route, on nodes: [NodeName], port: UInt16, in desired: Desired) {
            (self.route, self.port) = (route, port)
            let addresses = nodes.compactMap(desired.node).map {
                desired.address(of: $0, for: route)
            }
            self.addresses = addresses
            let hasName = desired.dnsNodes.allSatisfy { nodes.contains($0.name) }
            hosts = desired.dnsName.flatMap { hasName ? [$0] : nil } ?? addresses
        }
    }

    private var entrance: Entrance
    private let proxy: Entrance
    /// Whether this is the connection for migrations, dumps and workers, which need a session of their own.
    private(set) var isDirect = false

    package var route: Route { entrance.route }
    /// The cluster's DNS name, if it leads to this component; otherwise the `addresses`.
    package var hosts: [String] { entrance.hosts }
    /// The address of each server that runs the component.
    var addresses: [String] { entrance.addresses }
    package var port: UInt16 { entrance.port }

    /// This role's connection through HAProxy, with longer timeouts for migrations and dumps.
    package var direct: ClientConnection {
        var direct = self
        (direct.entrance, direct.isDirect, direct.queryLimit) = (proxy, true, nil)
        return direct
    }

    /// Whether other clients get this connection's session between its transactions.
    var sharesSessions: Bool { route == .pooler && !hasSessionPooler }
    private let hasSessionPooler: Bool

    package let role: String
    package let database: String
    /// The database's owner, if Supabase's migrations need that role instead of this one.
    let migrationRole: String?
    /// Whether the port routes to the replicas.
    package let isForReplicas: Bool
    /// The secret that holds the role's password; `nil` if the manifest does not manage the password.
    package let passwordSecret: SecretName?
    package let usesTLS: Bool
    let spansRegions: Bool
    /// `nil` for the direct connection.
    private(set) var queryLimit: QueryLimit?
    let proxyImage: ImageReference
    /// The path of the CA certificate, which the caller has saved.
    package var caFile: String?
    /// Set only if the user asked for the password to be shown (S10).
    package var password: Secret?

    /// - Parameters:
    ///   - role: `nil` selects the application's role.
    ///   - route: `nil` selects the pooler if there is one and it admits the role.
    /// - Throws: if the manifest offers no such connection.
    package init(
        to desired: Desired, role: String? = nil, database: String? = nil, route: Route? = nil,
        isForReplicas: Bool = false
    ) throws(UnknownName) {
        guard let proxy = desired.haproxy else {
            throw UnknownName(
                text: "the manifest has no haproxy block, so no port follows the leader")
        }
        let catalog = desired.postgres.catalog
        let role = try Self.role(role, of: database ?? desired.postgres.database, catalog)
        let isOfSupabase = desired.hasSupabase && DatabaseText.loginRoleNames.contains(role)
        let isSuperuser = role == Self.superuser || isOfSupabase && role == "supabase_admin"
        let route = route ?? (desired.pooler == nil || isSuperuser ? .haproxy : .pooler)
        self.proxy = Entrance(
            .haproxy, on: proxy.nodes, port: isForReplicas ? proxy.readPort : proxy.writePort,
            in: desired)
        entrance = self.proxy
        if route == .pooler {
            guard let pooler = desired.pooler, !isSuperuser else {
                throw UnknownName(
                    text: (isSuperuser
                        ? "the pooler refuses superusers" : "the manifest has no pooler block")
                        + "; use --via haproxy")
            }
            entrance = Entrance(
                .pooler, on: pooler.nodes, port: isForReplicas ? pooler.readPort : pooler.writePort,
                in: desired)
        }
        (self.role, self.isForReplicas) = (role, isForReplicas)
        let database = database ?? catalog.database(for: role, usual: desired.postgres.database)
        self.database = database
        queryLimit = QueryLimit(
            role: role, database: database, through: route == .pooler ? desired.pooler : nil,
            in: desired)
        proxyImage = proxy.image
        let owner = catalog.migrationRole(of: database).map(catalog.login(for:))
        let isAdministrator =
            isSuperuser || role == owner
            || catalog.roles[role]?.groups.contains(SupabaseDeveloper.role) == true
        migrationRole = isAdministrator ? nil : owner
        spansRegions = desired.spansRegions
        hasSessionPooler = desired.pooler?.isInSessionMode == true
        if isOfSupabase, desired.secrets[SecretName(role)] != nil {
            passwordSecret = SecretName(role)
        } else {
            passwordSecret =
                role == Self.superuser
                ? desired.postgres.superuserSecret : catalog.roles[role]?.password
        }
        usesTLS = desired.tls != nil
    }

    private static let superuser = "postgres"

    /// The role that was asked for, or else the database's owner or the only role that can log in.
    private static func role(
        _ asked: String?, of database: String, _ catalog: Catalog
    ) throws(UnknownName) -> String {
        let logins = catalog.logins
        if let asked {
            guard catalog.roles[asked]?.mayLogIn != false else {
                throw UnknownName(text: "the role \(asked) cannot log in")
            }
            return asked
        }
        // That is the pair of roles that `init --supabase` writes.
        if catalog.migrationRole(of: database) != nil, logins.contains("app"),
            catalog.roles["app"]?.groups.map(Catalog.Right.writes.database).contains(database)
                == true
        {
            return "app"
        }
        if let owner = catalog.databases[database]?.owner.map(catalog.login(for:)),
            logins.contains(owner)
        {
            return owner
        }
        guard logins.count == 1, let only = logins.first else {
            throw UnknownName(
                text: logins.isEmpty
                    ? "the manifest declares no role that can log in. Add one as described in"
                        + " docs/setup/applications.md, or name an existing role with --role"
                    : "several roles can log in (\(logins.abridged)); choose one with --role")
        }
        return only
    }
}

extension Catalog {
    fileprivate var logins: [String] {
        roles.filter { $0.value.mayLogIn ?? ($0.value.password != nil) }.keys.sorted()
    }

    /// The owner, or the role that acts as the owner after a rotation has closed its login.
    fileprivate func login(for owner: String) -> String {
        let logins = logins
        guard !logins.contains(owner) else { return owner }
        return logins.first { roles[$0]?.settings.values[SessionSettings.role] == owner } ?? owner
    }

    /// A database that the role owns, writes or reads, in this order, also through a membership.
    fileprivate func database(for role: String, usual: String) -> String {
        var identities: Set = [role]
        var pending = [role]
        while let next = pending.popLast() {
            pending += (roles[next]?.groups ?? []).filter { identities.insert($0).inserted }
        }
        let owned = databases.filter { $0.value.owner.map(identities.contains) == true }.map(\.key)
        let shared = [Right.writes, .reads].map { identities.compactMap($0.database) }
        let candidates = ([owned] + shared).first { !$0.isEmpty } ?? []
        return candidates.contains(usual) ? usual : candidates.min() ?? usual
    }

    /// The database's owner, if that role has the privileges for Supabase's migrations.
    func migrationRole(of database: String) -> String? {
        databases[database]?.owner.flatMap {
            roles[$0]?.groups.contains(SupabaseDeveloper.role) == true ? $0 : nil
        }
    }
}
