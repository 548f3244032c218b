import LibYAML

/// Copies of the data in a store elsewhere, and the log that leads from them to any moment since.
///
/// A program of ours in the members' containers does the work, by what it reads in `settingsPath`. Whatever
/// image runs them, it is the same.
package struct Backups: DeclaredPart {
    package static let service: ServiceName = "backups"
    package static let title = "Backups"
    package static let summary =
        "Backups and WAL archiving to object storage, for point-in-time recovery (PITR)."
    static let settingsPath = "backups/store.env"
    static let programPath = "backups/archive"
    /// The files of the program, by their paths.
    package static let programs = [
        programPath: Spilo.script(assembled("archive")) + "main \"$@\"\n",
        "backups/restore": String(decoding: assembled("restore"), as: UTF8.self),
    ].merging(
        ["backup_catalog.py", "backup_choice.py", "wal_history.py", "walg_bucket.py"].map {
            ("backups/\($0)", String(decoding: PackageResources.all[$0] ?? [], as: UTF8.self))
        }
    ) { first, _ in first }

    /// `NAME.sh`, followed by the files `NAME_*.sh`. A server gets one file, so that a rename replaces all parts at once.
    private static func assembled(_ name: String) -> [UInt8] {
        PackageResources.all.filter { $0.key == "\(name).sh" || $0.key.hasPrefix("\(name)_") }
            .sorted { $0.key < $1.key }.flatMap(\.value)
    }

    /// In a folder that only root enters. On the server, Postgres' user of the containers may be anybody.
    static let enclosure = "root-only/README"
    package static let paths =
        programs.keys.sorted() + [
            settingsPath, authoritiesPath, enclosure, BackupKeyring.programPath,
        ]
    /// The files that hold the backups' keys and location. `destroy` keeps them for as long as it keeps the data.
    static let keptWithData = [
        settingsPath, authoritiesPath, enclosure, BackupKeyring.programPath,
        BackupKeyring.note.path,
    ]
    private static let enclosing = FileSpec(
        path: enclosure,
        content: ResolvedText(
            """
            # \(FileSpec.signature). Only root enters this folder.
            # Containers get what is in it from docker.

            """), mode: 0o600, encloses: ["backups"])
    /// Where members see the folder.
    static let folder = "/etc/backups"
    static let program = folder + "/archive"
    static let archiveCommand = #"\#(program) push "%p""#
    static let restoreCommand = #"\#(program) fetch "%f" "%p""#

    var store: Store
    /// Each gets what the first one gets.
    var moreStores: [Store] = []
    /// As cron writes it, by the clock of the container.
    var schedule = "0 1 * * *"
    /// How far back one can go.
    var keep = Duration.days(14)
    /// The age of the oldest commit that is only on the servers.
    var maxLoss = Duration.seconds(60)
    var encryption: SecretName?
    /// How old the last proof by a restore may be.
    var verify = Duration.days(7)

    /// A replica makes those of the schedule, where one streams.
    var isMadeByReplica = false
    /// How many of the schedule have only what changed, between two whole ones.
    var deltas = 0
    /// What a backup may send and read in a second.
    var lineLimit: ByteCount?
    var diskLimit: ByteCount?

    private init() {
        store = Store(bucket: "")
    }

    /// As it is where the manifest says no more.
    static let standard = Backups()

    package init(_ view: View) {
        store = Store(view["storage"])
        moreStores = view["additionalStorage"].items.map(Store.init)
        schedule = view["schedule"].text ?? schedule
        keep = view["retention"].text.flatMap(Duration.init(days:)) ?? keep
        maxLoss = view["rpo"].duration ?? maxLoss
        encryption = view["encryption"]["secret"].text.map { SecretName($0) }
        verify = view["verify"].text.flatMap(Duration.init(days:)) ?? verify
        isMadeByReplica = view["source"].text == "replica"
        deltas = view["incrementals"].int ?? deltas
        (lineLimit, diskLimit) = (view["limits"]["bandwidth"].bytes, view["limits"]["disk"].bytes)
    }

    var stores: [Store] { [store] + moreStores }

    package var secretNames: Set<SecretName> {
        Set((stores.flatMap { [$0.accessKey, $0.secretKey] } + [encryption]).compactMap(\.self))
            .union(publicFiles.keys)
    }

    package func nodes(in desired: Desired) -> [NodeName] { desired.memberNodes }

    // MARK: - What members get

    package func add(to container: inout ContainerSpec, in _: Topology) {
        guard case .postgres = container.role else { return }
        // The folder, not the files: a file that is mounted would go on showing its old content.
        container.mounts.append(
            VolumeMount(source: .path("backups"), target: Self.folder, isReadOnly: true))
        container.environment[Spilo.variables.crontab] = Self.crontab(
            schedule + Self.job, beside: container.environment[Spilo.variables.crontab])
        // Spilo would go on with copies of its own, and make replicas from them.
        for name in container.environment.keys where Self.replaces(name) {
            container.environment[name] = nil
        }
    }

    /// What follows the schedule in the cron line.
    private static let job = " \(program) backup cron"

    /// The entries of Spilo's variable `CRONTAB`.
    static func cronLines(_ text: String) -> [JSONValue] {
        YAMLStream.parse(Array(text.utf8)).documents.first?.json.array ?? []
    }

    /// The schedule of the cron line that makes backups; `nil`: this is another line.
    static func schedule(of line: JSONValue) -> String? {
        line.string.flatMap { $0.hasSuffix(job) ? String($0.dropLast(job.count)) : nil }
    }

    /// Spilo reads a YAML list. Whoever declares one keeps it.
    private static func crontab(_ line: String, beside declared: DeclaredText?) -> DeclaredText {
        let own = JSONValue.string(line)
        guard let declared else { return DeclaredText(JSONValue.array([own]).canonicalText) }
        guard case .known(let text) = declared else { return declared }
        // A secret that `import` read from a member has the line already.
        let lines = cronLines(text.reveal()).filter { $0 != own }
        let all = JSONValue.array([own] + lines).canonicalText
        return text.isSensitive ? DeclaredText(sensitive: Secret(all)) : DeclaredText(all)
    }

    /// Whether a variable is for Spilo's own archive, whose place this one takes.
    static func replaces(_ variable: String) -> Bool {
        ["WAL_", "WALE_", "WALG_", "USE_WAL", "BACKUP_"].contains(where: variable.hasPrefix)
    }

    package func add(to postgres: inout Postgres) {
        // The other half is for the way to the store.
        let seconds = max(1, maxLoss.wholeSeconds / 2)
        postgres.configuration = JSONValue.object([
            "postgresql": .object([
                "parameters": .object([
                    "archive_mode": .string("on"), "archive_timeout": .string("\(seconds)s"),
                ])
            ])
        ]).merged(with: postgres.configuration)
        // Patroni replaces what stands for a file's name and its path.
        postgres.spiloConfiguration = JSONValue.object([
            "postgresql": .object([
                "parameters": .object(["archive_command": .string(Self.archiveCommand)]),
                "recovery_conf": .object([
                    "restore_command": .string(Self.restoreCommand)
                ]),
            ])
        ]).merged(with: postgres.spiloConfiguration)
    }

    package func files(_ topology: Topology, _ secrets: Secrets?) -> [FileSpec] {
        [Self.enclosing] + mounted(topology, secrets)
    }

    /// What members see.
    private func mounted(_ topology: Topology, _ secrets: Secrets?) -> [FileSpec] {
        Self.programs.map { FileSpec(path: $0, content: ResolvedText($1), mode: 0o755) } + [
            settings(of: topology, secrets)
        ] + authorities(secrets) + topology.backupKeyring.files
    }

    /// Read by the program at each start, so a new key needs no restart.
    func settings(of topology: Topology, _ secrets: Secrets?) -> FileSpec {
        let desired = topology.desired
        var file = FileSpec(
            path: Self.settingsPath, content: ResolvedText(""), mode: 0o400,
            owner: Spilo.owner.text)
        guard let secrets, secretNames.allSatisfy({ secrets[$0] != nil }) else {
            file.isWithheld = true
            return file
        }
        let key = encryption.flatMap { secrets[$0] }
        var lines =
            "# \(FileSpec.signature).\n" + store.settings(of: desired.identity, secrets, key)
        lines += Self.setting("KEEP_DAYS", "\(keep.components.seconds / 86_400)")
        for (name, number) in [
            ("BY_REPLICA", isMadeByReplica ? 1 : 0), ("DELTAS", Int64(deltas)),
            ("SITES", desired.hasOtherSite ? 1 : 0),
            ("LINE_LIMIT", lineLimit?.bytes ?? 0), ("DISK_LIMIT", diskLimit?.bytes ?? 0),
        ] where number > 0 {
            lines += Self.setting(name, "\(number)")
        }
        // Spilo hands them to nobody but its own archive.
        for name in Self.proxies {
            guard let proxy = desired.postgres.environment[name] else { continue }
            lines += Self.setting(name, proxy.text(with: secrets))
        }
        if !moreStores.isEmpty { lines += Self.setting("STORES", "\(stores.count)") }
        // The program reads the file once for each store.
        let first = ["AWS_ENDPOINT", "AWS_S3_FORCE_PATH_STYLE"]
        let unset = first + store.optionalSettings.map(\.name).filter { !first.contains($0) }
        for (number, store) in stores.enumerated().dropFirst() {
            lines +=
                "if [ \"${STORE:-1}\" = \(number + 1) ]; then\n"
                + "unset \(unset.joined(separator: " "))\n"
                + store.settings(of: desired.identity, secrets, key)
                + "fi\n"
        }
        file.content = ResolvedText(sensitive: Secret(lines + topology.backupKeyring.settings))
        return file
    }

    static func setting(_ name: String, _ value: String) -> String {
        "\(name)=\(ShellWord.quoted(value))\n"
    }

    /// The member's variables for its way out.
    static let proxies = ["http_proxy", "https_proxy", "no_proxy"].flatMap {
        [$0, $0.uppercased()]
    }
}

extension Template {
    fileprivate func text(with secrets: Secrets) -> String {
        segments.map { segment in
            switch segment {
            case .literal(let text): text
            case .secret(let name): secrets[name]?.reveal() ?? ""
            case .hashedSecret: ""
            case .encodedSecret(let name): secrets[name]?.reveal().percentEncoded ?? ""
            case .database: ""
            }
        }.joined()
    }
}

extension Duration {
    static func days(_ count: Int64) -> Duration { .seconds(count * 86_400) }

    /// Parses `14 days`, `1 day`, `30d`, or `daily`, `weekly`, `monthly`.
    init?(days text: String) {
        if let days = ["daily": 1, "weekly": 7, "monthly": 31][text] {
            self = .days(Int64(days))
            return
        }
        guard let found = text.wholeMatch(of: /(\d{1,5})(?:d| days?)/), let count = Int64(found.1),
            count > 0
        else { return nil }
        self = .days(count)
    }
}
