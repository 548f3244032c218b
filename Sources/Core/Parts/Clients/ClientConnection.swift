/// What an application needs to connect to a cluster as one role.
package struct ClientConnection: Sendable {
    /// The component that clients connect to.
    package enum Route: String, CaseIterable, Sendable { case pooler, haproxy }

    package let route: Route
    package let role: String
    package let database: String
    /// The cluster's DNS name, if it leads to this component; otherwise the `addresses`.
    package let hosts: [String]
    /// The address of each server that runs the component.
    let addresses: [String]
    package let port: UInt16
    /// Whether the port routes to the replicas.
    package let isForReplicas: Bool
    /// The secret that holds the role's password; `nil` if the manifest does not manage the password.
    package let passwordSecret: SecretName?
    package let usesTLS: Bool
    let spansRegions: Bool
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
        let owned = catalog.databases.filter { $0.value.owner == role }.keys.sorted()
        let usual = desired.postgres.database
        let route = route ?? (desired.pooler == nil || isSuperuser ? .haproxy : .pooler)
        var (nodes, ports) = (proxy.nodes, [proxy.writePort, proxy.readPort])
        if route == .pooler {
            guard let pooler = desired.pooler, !isSuperuser else {
                throw UnknownName(
                    text: (isSuperuser
                        ? "the pooler refuses superusers" : "the manifest has no pooler block")
                        + "; use --via haproxy")
            }
            (nodes, ports) = (pooler.nodes, [pooler.writePort, pooler.readPort])
        }
        addresses = nodes.compactMap(desired.node).map { desired.address(of: $0, for: route) }
        if let name = desired.dnsName, desired.dnsNodes.allSatisfy({ nodes.contains($0.name) }) {
            hosts = [name]
        } else {
            hosts = addresses
        }
        (self.route, self.role, self.isForReplicas) = (route, role, isForReplicas)
        self.database = database ?? (owned.contains(usual) ? usual : owned.first ?? usual)
        spansRegions = desired.spansRegions
        port = ports[isForReplicas ? 1 : 0]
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
        let logins = catalog.roles.filter { $0.value.mayLogIn ?? ($0.value.password != nil) }.keys
            .sorted()
        if let asked {
            guard catalog.roles[asked]?.mayLogIn != false else {
                throw UnknownName(text: "the role \(asked) cannot log in")
            }
            return asked
        }
        if let owner = catalog.databases[database]?.owner, logins.contains(owner) { return owner }
        guard logins.count == 1, let only = logins.first else {
            throw UnknownName(
                text: logins.isEmpty
                    ? "the manifest declares no role that can log in. Add one as described in"
                        + " docs/connect.md, or name an existing role with --role"
                    : "several roles can log in (\(logins.abridged)); choose one with --role")
        }
        return only
    }
}
