import ArgumentParser
import Core

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore a copy, a table or the whole cluster (PITR).",
        discussion: """
            Performs point-in-time recovery (PITR) from the backups and the WAL archive. \
            `matriarch backup list` shows how far back you can restore.

            By default, the data is restored into a separate copy, and the cluster keeps running \
            unchanged. The copy listens on its own port and does not archive WAL. With --table, a \
            single table is restored into a separate schema of the running database. With --as \
            and the manifest of another cluster, that cluster receives the data, masked as its \
            clone block says, and its manifest is applied. It keeps its own names and passwords.

            With --in-place, the cluster itself is restored, and it is unavailable in the \
            meantime. This requires --accept data-loss. The previous data is kept both in object \
            storage and on the servers, next to the restored data. --undo returns to the previous \
            data, also after a failed restore and without object storage, and --forget deletes it \
            from the servers. If all servers \
            were lost, --in-place recreates the cluster on empty servers and then restores its \
            data.

            \(Help.hazards([.dataLoss, .loseBackups, .repeated, .unfinished]))

            Examples:

              # Restore into a separate copy, and remove the copy later
              matriarch restore cluster.yaml --to latest
              matriarch restore cluster.yaml --to '2026-12-22 14:03:00+01:00' --as early
              matriarch restore cluster.yaml --remove early

              # Restore one table, as restored.film
              matriarch restore cluster.yaml --to 2026-12-22T14:03:00+01:00 --table film

              # Clone the data into another cluster
              matriarch restore cluster.yaml --to latest --as test.yaml --accept data-loss

              # Restore the cluster itself, to a point in time or after losing all servers
              matriarch restore --to 2026-12-22T14:03:00Z --in-place --accept data-loss
              matriarch restore cluster.yaml --to latest --in-place --accept data-loss

              # Revert an in-place restore, or delete the old data from the servers
              matriarch restore cluster.yaml --undo --accept data-loss
              matriarch restore cluster.yaml --forget --accept data-loss
            """)

    @OptionGroup var operation: OperationOptions

    @Option(
        help: ArgumentHelp(
            """
            The recovery target: a timestamp with a time zone, or latest. Everything that was \
            committed up to that time is restored.
            """,
            valueName: "time"), transform: Moments.standardized)
    var to: String?

    @Option(
        name: .customLong("as"),
        help: ArgumentHelp(
            """
            The name of the copy, the schema for --table, or the manifest of the cluster to \
            clone into.
            """,
            valueName: "name"))
    var name = "restored"

    @Option(
        help: ArgumentHelp(
            """
            Restore from earlier data of the cluster, identified as in `backup list`. \
            Default: the cluster's current data.
            """,
            valueName: "data"))
    var from: String?

    @Option(
        help: ArgumentHelp(
            """
            Start from this backup, named as in `backup list`. Default: the newest backup that \
            reaches the target.
            """,
            valueName: "name"))
    var backup: String?

    @Option(
        help: ArgumentHelp(
            "Restore only this table, into a separate schema.", valueName: "[schema.]name"))
    var table: String?

    @Option(
        help: ArgumentHelp(
            "The database that contains --table. Default: the manifest's database.",
            valueName: "name"))
    var database: String?

    @Flag(help: "Restore the cluster itself instead of creating a separate copy.")
    var inPlace = false

    @Flag(help: "Revert the last in-place restore.")
    var undo = false

    @Flag(
        help:
            "Delete the old data that is kept on the servers, including data preserved by `recover`."
    )
    var forget = false

    @Option(
        help: ArgumentHelp(
            "Remove the restored copy with this name, and its data.", valueName: "name"))
    var remove: String?

    private var isClone: Bool { name.hasSuffix(".yaml") || name.hasSuffix(".yml") }

    func validate() throws {
        guard [to != nil, remove != nil, undo, forget].count(where: \.self) == 1 else {
            throw ValidationError(
                "specify exactly one of --to, --remove, --undo and --forget, for example --to"
                    + " latest or --to 2026-12-22T14:03:00+01:00")
        }
        guard !inPlace || to != nil else {
            throw ValidationError("--in-place needs --to")
        }
        guard table == nil ? database == nil : to != nil && !inPlace else {
            throw ValidationError(
                "--table needs --to and cannot be used with --in-place; --database needs --table")
        }
        if let to, to != "latest", Moments.seconds(of: to) == nil {
            if Moments.isWellFormed(to) {
                throw ValidationError(
                    "\(to) is not a valid date and time. Check the year, the number of days in that month, and"
                        + " the time of day")
            }
            throw ValidationError(
                "\(to) is not a timestamp with a time zone. Write it like"
                    + " 2026-12-22T14:03:00Z or '2026-12-22 15:03:00+01'. The times that matriarch logs"
                    + " shows are in UTC, so append Z to them")
        }
        guard from.map(RestoredCopy.canBeFrom) ?? true else {
            throw ValidationError(
                "--from takes a number from the output of `matriarch backup list`")
        }
        guard backup == nil || to != nil else { throw ValidationError("--backup needs --to") }
        guard backup.map(Backups.isBackupName) ?? true else {
            throw ValidationError(
                "--backup takes a name from the output of `matriarch backup list`,"
                    + " such as base_000000010000000000000004")
        }
        guard !isClone || to != nil && !inPlace && table == nil else {
            throw ValidationError(
                "--as with a manifest needs --to and cannot be used with --in-place or --table")
        }
        guard isClone || RestoredCopy.canBeCalled(remove ?? name) else {
            throw ValidationError(
                "the name of a copy may contain only lowercase letters, digits and hyphens")
        }
    }

    func run() async throws {
        let entry =
            to != nil || undo
            ? try await BackupCommand.withBackups(operation.manifest)
            : try operation.manifest.onlyCluster()
        let desired = entry.desired
        if isClone { return try await clone(entry) }
        if inPlace || undo && from != nil {
            return try await operation.run(RestoreProcedure(request()), in: entry)
        }
        try await operation.run(in: entry) { runner in
            if undo { return try await UndoRestore().run(by: runner) }
            if forget { return try await ForgetOldData().run(by: runner) }
            if let remove { return try await RemoveCopy(named: remove).run(by: runner) }
            guard let table else {
                return try await RestoreCopy(
                    named: name, to: target, from: backupSource, backup: backup
                ).run(
                    by: runner)
            }
            try await RestoreTable(
                table, of: database ?? desired.postgres.database, into: name, to: target,
                from: backupSource, backup: backup
            )
            .run(by: runner, pipe: Self.pipe)
        }
    }

    var target: RecoveryTarget { to.map(RecoveryTarget.init(argument:)) ?? .latest }
    var backupSource: BackupSource { from.map(BackupSource.lineage) ?? .current }

    func request(from origin: CloneOrigin? = nil) -> RestoreProcedure.Request {
        RestoreProcedure.Request(
            to: target, from: from.map { .lineage($0) } ?? .automatic,
            backup: backup, origin: origin,
            accepted: operation.consent.accepted, isDryRun: operation.isDryRun)
    }
}
