import Adapters
import ArgumentParser
import Core
import Glibc

struct ConnectCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "connect",
        abstract: "Print the connection strings for an application.",
        discussion: """
            Prints the connection URLs for one database role: a pooled one for the application, and a \
            direct one for migrations, dumps and workers. With --for, it prints the settings for a framework \
            or driver, including the timeouts that detect a dead server. If the cluster uses TLS, the CA \
            certificate is saved to a file, and the settings verify the server. The password is included only \
            with --show-password. To open a session as the superuser, use `psql` instead.

            Examples:

              matriarch connect cluster.yaml
              matriarch connect cluster.yaml --for django
              (umask 077; matriarch connect --for psycopg --show-password > .env)
              matriarch connect cluster.yaml --direct --format libpq
              matriarch connect cluster.yaml --format prometheus
            """)

    enum Format: String, ExpressibleByArgument, CaseIterable {
        case text, uri, libpq, jdbc, asyncpg, env, dns, prometheus, json
    }

    enum Route: String, ExpressibleByArgument, CaseIterable { case pooler, haproxy }

    @OptionGroup var manifest: ManifestOptions

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("Print the settings for this client.", valueName: "client"))
    var client: ClientProfile?

    @Option(help: "The database role. Default: the application's.") var role: String?

    @Option(help: "The database. Default: the role's own, or the manifest's.") var database: String?

    @Option(help: "What to connect through. Default: the pooler, if there is one.") var via: Route?

    @Flag(help: "Print only the direct connection, for migrations, dumps and workers.") var direct =
        false

    @Flag(help: "Connect to the replicas instead of the leader.") var replicas = false

    @Flag(help: "Include the role's password.") var showPassword = false

    @Option(
        help: ArgumentHelp(
            "Where to save the CA certificate. Default: NAME-ca.crt next to the manifest.",
            valueName: "file"), completion: .file())
    var caFile: String?

    @Option(
        help:
            "The output format. dns prints the records for dnsName, and prometheus the scrape configuration."
    )
    var format = Format.text

    func validate() throws {
        if direct, via == .pooler {
            throw ValidationError("--direct bypasses the pooler; remove --via")
        }
        if client != nil, ![.text, .uri, .env, .json].contains(format) {
            throw ValidationError("with --for, the format is text, uri, env or json")
        }
    }

    func run() async throws {
        let entry = try manifest.onlyCluster()
        let desired = entry.desired
        guard format != .dns else {
            guard desired.dnsName != nil else {
                throw Failure("the manifest has no dnsName; see docs/setup/connect.md")
            }
            return Console.write(desired.dnsRecords + "\n")
        }
        guard format != .prometheus else { return try await printScrapeConfiguration(of: entry) }
        var connection = try await about(desired.name) {
            try ClientConnection(
                to: desired, role: role, database: database,
                route: via.flatMap { ClientConnection.Route(rawValue: $0.rawValue) },
                isForReplicas: replicas)
        }
        if showPassword { connection.password = try await password(of: connection, entry) }
        if connection.usesTLS { connection.caFile = try await saveCA(of: entry) }
        if direct { connection = connection.direct }
        if format == .json {
            return Console.write(connection.json(of: desired, for: client).prettyText)
        }
        let text = try text(of: connection, in: desired)
        Console.write((Console.isTerminal(.output) ? text.linesSafeForTerminal : text) + "\n")
    }

    /// The servers are read, because only they know where members without a pin are.
    private func printScrapeConfiguration(of entry: ManifestFiles.Entry) async throws {
        let desired = entry.desired
        guard let secret = desired.scrapeSecret else {
            throw Failure("the manifest has no monitoring block; see docs/operate/metrics.md")
        }
        let look = try await ReadingSession.using(desired) { try await $0.locate(desired) }
        if let node = look.unseen.first {
            throw Failure(
                "\(node) could not be read, so its targets are unknown; run matriarch status")
        }
        let passwordFile = LocalFile.absolute(entry.path("\(desired.name)-monitoring.password"))
        if showPassword {
            let value = try await entry.secrets(desired.secrets.filter { $0.key == secret })[secret]
            try PlainSecretFile.keepOutOfGit(passwordFile)
            try LocalFile.write(value?.reveal() ?? "", to: passwordFile)
        }
        let hasTLS = !desired.secretsOfAuthority.isEmpty
        let configuration = ScrapeConfiguration(
            look.topology, passwordFile: passwordFile,
            caFile: hasTLS ? try await saveCA(of: entry) : "")
        Console.write(configuration.text)
        Console.complain([
            showPassword
                ? "the password is in \(passwordFile), which Prometheus's user must be able to read"
                : "to save the password in \(passwordFile), add --show-password"
        ])
    }

    /// Remarks go to standard error, so that the output can be saved as it is.
    private func text(of connection: ClientConnection, in desired: Desired) throws(Failure)
        -> String
    {
        guard let client else {
            guard let form = ClientConnection.Form(rawValue: format.rawValue) else {
                return connection.summary(of: desired)
            }
            if form != .libpq {
                Console.warn([
                    "with this format alone, a client hangs for minutes when its server loses power; use --for with the client's name"
                ])
            }
            if form == .env, let warning = connection.dotenvWarning { Console.warn([warning]) }
            return connection.text(form)
        }
        let text =
            switch format {
            case .uri: client.url(for: connection)
            case .env: client.variables(for: connection)
            default: client.settings(for: connection)
            }
        guard let text else {
            throw Failure("no URL can carry the settings for \(client.name); remove --format")
        }
        Console.complain(
            client.remarks(for: connection, isURL: format != .text)
                + (format == .text ? connection.remarks(desired) : connection.roleRemarks(desired)))
        return text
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

extension ClientProfile: ExpressibleByArgument {
    package static var allValueStrings: [String] { all.map(\.name) }

    package init?(argument: String) {
        guard let profile = Self.all.first(where: { $0.name == argument }) else { return nil }
        self = profile
    }
}
