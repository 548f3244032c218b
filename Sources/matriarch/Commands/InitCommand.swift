import Adapters
import ArgumentParser
import Core

struct InitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Write a manifest and the secrets for a new cluster.",
        discussion: """
            Checks whether the servers have Docker and enough disk space, how they reach each \
            other, and which ports are free. Nothing is changed on the servers. If a cluster is \
            already running there, use `matriarch import` instead.

            The manifest enables TLS, and declares a database that the role app owns. The secrets \
            are generated and saved in NAME.secrets.env next to the manifest. That file is added \
            to .gitignore. Back it up: the CA's secret cannot be recovered. With --sops, they \
            are encrypted in NAME.sops.yaml instead, which you commit.

            Examples:

              matriarch init root@db-1 root@db-2 root@db-3 -o cluster.yaml

              # With PgBouncer, a firewall and backups
              export BACKUP_ACCESS_KEY=… BACKUP_SECRET_KEY=…
              matriarch init root@db-1 root@db-2 root@db-3 -o cluster.yaml \\
                --pooler --firewall 10.0.1.0/24 --backups s3://shop-backups
            """)

    @Argument(
        help: ArgumentHelp(
            "The servers, as USER@ADDRESS. Three are recommended.", valueName: "server"))
    var servers: [String] = []

    @Option(help: "The cluster's name. It cannot be changed later.") var name = "main"

    @OptionGroup var options: NewManifestOptions
    @OptionGroup(title: "Features") var features: FeatureOptions

    func run() async throws {
        try options.checkOutput()
        let logins = try logins()
        var wanted = try features.features()
        // An exported value belongs to another cluster of this name, and would override this cluster's secrets file.
        let (prefix, exported) = (
            ClusterName(name).variablePrefix, SSHUser.current().facts.environment.keys
        )
        wanted.variablePrefix = prefix
        for number in 2... {
            guard
                exported.contains(where: {
                    $0.hasPrefix(wanted.variablePrefix)
                        && Self.isOfEveryCluster($0.dropFirst(wanted.variablePrefix.count))
                })
            else { break }
            wanted.variablePrefix = "\(prefix)\(number)_"
        }
        let search = ClusterSearch(at: try options.servers(logins))
        let sight = try await ReadingSession.sight(of: search.known)
        let digests = try await ReadingSession.using(search.known) {
            await $0.nodes.ask(NewManifest.questions(sight, for: wanted)).compactMapValues(\.value)
        }
        let manifest: NewManifest
        do throws(NewManifest.NotEmpty) {
            manifest = try NewManifest(
                name, on: search.known, sight, digests: digests, features: wanted)
        } catch {
            throw Failure(error.problems.map(\.safeForTerminal))
        }
        let advice = try await saveSecrets(of: manifest, with: wanted)
        try LocalFile.write(manifest.text, to: options.output)
        let notes = manifest.notes.map { "- \($0)\n" }.joined()
        Console.show(
            (notes + (notes.isEmpty ? "" : "\n") + advice).linesSafeForTerminal, on: .errors)
        options.tellNext(manifest.needsPreparation ? "prepare" : "apply")
    }

    private static func isOfEveryCluster(_ variable: Substring) -> Bool {
        ["SUPERUSER_PASSWORD", "APP_PASSWORD", "AUTHORITY_SECRET"].contains(variable)
    }

    /// Fills the manifest's secrets file. The S3 credentials come from variables without the cluster's prefix.
    /// - Returns: what the user has to know about the file.
    private func saveSecrets(of manifest: NewManifest, with features: NewFeatures) async throws
        -> String
    {
        let decoded = ManifestDecoder.decode(Array(manifest.text.utf8), file: options.output)
        guard let desired = decoded.clusters.first, let file = desired.secretsFile else {
            throw Failure(decoded.problems.map(\.message))
        }
        // A device such as /dev/stdout has no directory for the secrets.
        let isDevice = LocalFile.isSpecial(options.output) && options.output.hasPrefix("/dev/")
        let entry = ManifestFiles.Entry(
            desired: desired, folder: isDevice ? "." : ManifestFiles.folder(of: options.output),
            digest: "")
        guard LocalFile.isFolder(entry.folder) else {
            throw Failure("the directory \(entry.folder) does not exist; create it first")
        }
        let path = entry.path(file)
        let existed = LocalFile.isFile(path)
        if existed { try refuseSharing(file, in: entry.folder) }
        let (prefix, exported) = (features.variablePrefix, SSHUser.current().facts.environment)
        let credentials = [features.storage, features.uploads].flatMap { $0?.variables ?? [] }
        let given = credentials.reduce(into: exported) { $0[prefix + $1] = exported[$1] }
        let outcome = try await SecretGenerator(entry: entry, countsExported: false, given: given)
            .run()
        guard outcome.problems.isEmpty else { throw Failure(outcome.problems) }
        let variables = (outcome.added[path] ?? []).compactMap { name -> String? in
            guard case .environment(let variable)? = desired.secrets[name] else { return nil }
            return variable
        }
        let copied = variables.filter { exported[$0]?.isEmpty == false }
        let ignored = variables.map { String($0.dropFirst(prefix.count)) }
            .filter { exported[$0]?.isEmpty == false && !credentials.contains($0) }
        let isEncrypted = features.usesSOPS
        let lines = [
            existed
                ? "The secrets are in \(path). The values that were already there were kept."
                : "The secrets are in \(path), which "
                    + (isEncrypted ? "SOPS has encrypted." : "only you can read and git ignores."),
            copied.isEmpty
                ? nil
                : "Taken from your environment: \(copied.joined(separator: ", "))."
                    + " If another cluster uses these values, unset the variables, delete their lines, and run matriarch secrets.",
            ignored.isEmpty
                ? nil
                : "Not taken from your environment, because this cluster's variables begin with \(prefix):"
                    + " \(ignored.joined(separator: ", ")). To use such a value, enter it in that file.",
            isEncrypted
                ? "Commit that file, and back up your age key. Without the key of a recipient, the secrets are lost."
                : "Back up that file now, for example in a password manager. It is the only copy.",
            desired.encryptsBackups
                ? "It has the backups' encryption key. Without that key, nobody can read the backups."
                : nil,
            desired.dnsName == nil ? nil : "\nCreate these DNS records:\n\n\(desired.dnsRecords)",
        ]
        return lines.compactMap(\.self).joined(separator: "\n") + "\n"
    }

    /// Two clusters with the same name would otherwise share their passwords and their CA.
    private func refuseSharing(_ file: String, in folder: String) throws(Failure) {
        guard
            let other = ManifestFiles.clusters(in: folder).first(where: { $0.secretsFile == file })
        else { return }
        throw Failure(
            "\(file) holds the secrets of the cluster \(other.name) in this directory; give the new cluster another name with --name",
            ending: .refused)
    }

    private func logins() throws(Failure) -> [String] {
        if !servers.isEmpty { return servers }
        guard Console.canAsk else {
            throw Failure("name the servers: matriarch init USER@ADDRESS …", ending: .usage)
        }
        let answer = Console.answer(to: "Servers, as USER@ADDRESS (root@203.0.113.11 …): ") ?? ""
        let logins = answer.split { $0 == " " || $0 == "," }.map(String.init)
        guard !logins.isEmpty else { throw Failure("no server was given", ending: .refused) }
        return logins
    }
}

/// The optional features of a new cluster.
struct FeatureOptions: ParsableArguments {
    @Flag(help: "Add PgBouncer in session mode, in which each client has a session of its own.")
    var pooler = false

    @Option(
        help: ArgumentHelp(
            """
            Add PgBouncer in this mode. In transaction mode, no transaction fails during a \
            switchover, but \(PoolMode.restriction).
            """, valueName: "mode"))
    var poolMode: PoolMode?

    @Option(
        help: ArgumentHelp(
            "Add the exporters for your own Prometheus, or the exporters and a Prometheus on the last server.",
            valueName: "programs"))
    var monitoring: NewMonitoring?

    @Flag(
        help: """
            Do not let commits wait for a replica. They are faster, but a failover can lose the \
            most recent ones.
            """)
    var asynchronous = false

    @Option(
        help: ArgumentHelp(
            "Add a firewall that admits clients from this address or network. May be repeated.",
            valueName: "network"))
    var firewall: [String] = []

    @Option(
        help: ArgumentHelp(
            """
            Add encrypted backups to an existing bucket, given as s3://BUCKET or \
            s3://BUCKET/PREFIX. The S3 credentials are read from the variables BACKUP_ACCESS_KEY \
            and BACKUP_SECRET_KEY. To decline backups, pass none.
            """, valueName: "url"))
    var backups: String?

    @Option(
        name: .customLong("s3-endpoint"),
        help: ArgumentHelp("The URL of the object storage. Default: Amazon S3.", valueName: "url"))
    var endpoint: String?

    @Option(name: .customLong("s3-region"), help: "The bucket's region. Default: us-east-1.")
    var region: String?

    @Flag(
        name: .customLong("s3-iam-role"), help: "Use each server's IAM role instead of credentials."
    )
    var usesIAMRole = false

    @Flag(help: "Add Supabase's Auth, REST API, Realtime, Storage, Studio and gateway.")
    var supabase = false

    @Option(
        help: ArgumentHelp(
            """
            Keep Supabase's uploads in this existing bucket, given as s3://BUCKET, instead of the \
            backups' bucket. The --s3 options apply to both. The S3 credentials are read from the \
            variables UPLOADS_ACCESS_KEY and UPLOADS_SECRET_KEY, also without this option.
            """, valueName: "url"))
    var uploads: String?

    @Option(
        help: ArgumentHelp(
            "One host name for all servers, for drivers that accept no list of hosts.",
            valueName: "name"))
    var dnsName: String?

    @Option(
        help: ArgumentHelp(
            "The data center or region of each server, in the servers' order: fsn1,ash,hil.",
            valueName: "zones"))
    var zones: String?

    @Flag(
        help:
            "Encrypt the secrets with SOPS, for the age recipients in .sops.yaml or SOPS_AGE_RECIPIENTS."
    )
    var sops = false

    func features() throws(Failure) -> NewFeatures {
        var features = NewFeatures()
        features.usesSOPS = sops
        (features.hasSupabase, features.dnsName) = (supabase, dnsName)
        features.poolMode = poolMode ?? (pooler ? .session : nil)
        let answer = backups ?? askForBucket()
        features.declinesBackups = answer == Safeguard.declined
        let backups = features.declinesBackups ? nil : answer
        (features.isAsynchronous, features.monitoring) = (asynchronous, monitoring)
        features.clients = firewall.flatMap { $0.split(separator: ",").map(String.init) }
        features.zones = (zones ?? "").split(separator: ",").map(String.init)
        guard backups != nil || uploads != nil || endpoint == nil && region == nil && !usesIAMRole
        else { throw Failure("the --s3 options require --backups s3://BUCKET", ending: .usage) }
        if let backups {
            features.storage = try bucket(backups, option: "--backups", credentials: "backup")
        }
        guard supabase || uploads == nil else {
            throw Failure("--uploads requires --supabase", ending: .usage)
        }
        // Storage answers requests from the internet, so it must not hold credentials that can delete backups.
        if supabase, let url = uploads ?? backups {
            features.uploads = try bucket(
                url, option: uploads == nil ? "Supabase's Storage" : "--uploads",
                credentials: "uploads")
        }
        return features
    }

    /// Without an answer, the manifest says nothing about backups, and `status` warns.
    private func askForBucket() -> String? {
        guard Console.canAsk else { return nil }
        let answer = Console.answer(
            to: "Bucket for backups, as s3://BUCKET, or none to do without: ")
        return answer?.split(separator: " ").first.map(String.init)
    }

    private func isExported(_ variable: String) -> Bool {
        Console.variable(variable)?.isEmpty == false
    }

    private func bucket(_ url: String, option: String, credentials: String) throws(Failure)
        -> NewFeatures.Storage
    {
        guard var storage = NewFeatures.Storage(url: url) else {
            throw Failure(
                "\(option) expects s3://BUCKET or s3://BUCKET/PREFIX. For a provider other than"
                    + " Amazon, add --s3-endpoint URL", ending: .usage)
        }
        (storage.endpoint, storage.region, storage.usesIAMRole) = (endpoint, region, usesIAMRole)
        storage.credentials = credentials
        let missing = storage.variables.filter { !isExported($0) }
        guard missing.isEmpty else {
            throw Failure(
                "\(option) needs the bucket's S3 credentials. Export \(missing.joined(separator: " and ")),"
                    + " or add --s3-iam-role", ending: .usage)
        }
        return storage
    }
}

extension PoolMode: ExpressibleByArgument {}

extension NewMonitoring: ExpressibleByArgument {}
