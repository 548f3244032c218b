import Adapters
import ArgumentParser
import Core
import Glibc

struct ConnectCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "connect",
        abstract: "Print the connection strings for an application.",
        discussion: """
            Prints a URI, a libpq string, a JDBC URL, an asyncpg DSN and a .env file for one \
            database role. If the cluster uses TLS, the CA certificate is saved to a file, and the \
            strings verify the server with sslmode=verify-full. The password is included only \
            with --show-password. To open a session as the superuser, use `psql` instead.

            Examples:

              matriarch connect cluster.yaml
              matriarch connect cluster.yaml --role reports --replicas
              matriarch connect cluster.yaml --format env --show-password > .env
            """)

    enum Format: String, ExpressibleByArgument, CaseIterable {
        case text, uri, libpq, jdbc, asyncpg, env, dns, json
    }

    enum Route: String, ExpressibleByArgument, CaseIterable { case pooler, haproxy }

    @OptionGroup var manifest: ManifestOptions

    @Option(help: "The database role. Default: the database's owner.") var role: String?

    @Option(help: "The database. Default: the role's own, or the manifest's.") var database: String?

    @Option(help: "What to connect through. Default: the pooler, if there is one.") var via: Route?

    @Flag(help: "Connect to the replicas instead of the leader.") var replicas = false

    @Flag(help: "Include the role's password.") var showPassword = false

    @Option(
        help: ArgumentHelp(
            "Where to save the CA certificate. Default: NAME-ca.crt next to the manifest.",
            valueName: "file"), completion: .file())
    var caFile: String?

    @Option(help: "The output format. dns prints the records for dnsName.")
    var format = Format.text

    func run() async throws {
        let entry = try manifest.onlyCluster()
        let desired = entry.desired
        guard format != .dns else {
            guard desired.dnsName != nil else {
                throw Failure("the manifest has no dnsName; see docs/connect.md")
            }
            return Console.write(desired.dnsRecords + "\n")
        }
        var connection = try await about(desired.name) {
            try ClientConnection(
                to: desired, role: role, database: database,
                route: via.flatMap { ClientConnection.Route(rawValue: $0.rawValue) },
                isForReplicas: replicas)
        }
        if showPassword { connection.password = try await password(of: connection, entry) }
        if connection.usesTLS { connection.caFile = try await saveCA(of: entry) }
        if format == .json { return Console.write(connection.json.prettyText) }
        let form = ClientConnection.Form(rawValue: format.rawValue)
        let text = form.map(connection.text) ?? connection.summary(of: desired)
        Console.write((Console.isTerminal(.output) ? text.linesSafeForTerminal : text) + "\n")
    }

    /// Reads only this role's secret, so that an application's owner needs no other.
    private func password(
        of connection: ClientConnection, _ entry: ManifestFiles.Entry
    ) async throws(Failure) -> Secret? {
        guard let name = connection.passwordSecret else {
            throw Failure("the manifest declares no password for the role \(connection.role)")
        }
        return try await entry.secrets(entry.desired.secrets.filter { $0.key == name })[name]
    }

    /// - Returns: the absolute path of the saved certificate.
    private func saveCA(of entry: ManifestFiles.Entry) async throws -> String {
        let path = LocalFile.absolute(caFile ?? entry.path("\(entry.desired.name)-ca.crt"))
        let old = LocalFile.isFile(path) ? try LocalFile.read(path) : []
        let text = String(decoding: old, as: UTF8.self)
        guard old.isEmpty || text.contains("BEGIN CERTIFICATE") && !text.contains("PRIVATE KEY")
        else {
            throw Failure(
                "\(path) exists and is not a CA certificate; choose another file with --ca-file",
                ending: .refused)
        }
        let certificate: String
        do {
            certificate = try await manifest.caCertificate(of: entry.desired)
        } catch let failure as Failure where !old.isEmpty {
            Console.warn(failure.lines.map { "\(path) was not updated: \($0)" })
            return path
        }
        guard certificate != text else { return path }
        // Any file but the default may be a bundle of other CAs, or the manifest's own input.
        let isInput = entry.desired.secrets.values.contains {
            if case .file(let file) = $0 {
                LocalFile.absolute(entry.path(file)) == path
            } else {
                false
            }
        }
        guard old.isEmpty || certificate.contains(text) || caFile == nil && !isInput else {
            throw Failure(
                "\(path) contains other certificates; remove it, or choose another file with --ca-file",
                ending: .refused)
        }
        try LocalFile.write(certificate, to: path)
        // The certificate is public, and applications often run as another user.
        _ = unsafe chmod(path, 0o644)
        return path
    }
}
