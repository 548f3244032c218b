import ArgumentParser
import Core

struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Create, list and test backups; dump and load data.",
        discussion: """
            `create`, `list` and `verify` require `backups` in the manifest. `dump` and `load` do \
            not: they copy a single database to and from a local file. To restore from a backup, \
            use `matriarch restore`.

            Examples:

              matriarch backup create cluster.yaml
              matriarch backup list cluster.yaml
              matriarch backup verify cluster.yaml
              matriarch backup dump cluster.yaml -o shop.dump
            """,
        subcommands: [Now.self, List.self, Verify.self, Dump.self, Load.self])

    struct Now: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Take a full backup now, outside the schedule.",
            discussion: """
                The backup is taken from the leader, or from a replica if `backups.source` says \
                so. Clients are not interrupted. Afterwards, backups that `backups.retention` no \
                longer requires are deleted.

                Examples:

                  matriarch backup create cluster.yaml
                """)

        @OptionGroup var manifest: ManifestOptions

        func run() async throws {
            try await BackupCommand.run(CreateBackup().run, with: manifest)
            Console.write("The backup is complete.\n")
        }
    }

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract: "Test that the latest backup can be restored.",
            discussion: """
                Restores the latest backup into a temporary copy, checks the result, and removes \
                the copy. The test runs on the server with the most free disk space, and avoids \
                the leader's server if another one is suitable.

                `status`, `verify` and `backup list` show the result: whether the backup can be \
                restored, how long the restore takes, and how much recent data it would lack.

                Examples:

                  matriarch backup verify cluster.yaml
                """)

        @OptionGroup var manifest: ManifestOptions

        func run() async throws {
            let proof = try await BackupCommand.run(RestoreTest().run, with: manifest)
            Console.write(
                "The latest backup passed the restore test\(proof)".safeForTerminal + ".\n")
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List backups, the PITR window and restore tests.",
            discussion: """
                Shows the backups in object storage, how far back point-in-time recovery (PITR) \
                can go, and the results of restore tests.

                Examples:

                  matriarch backup list cluster.yaml
                  matriarch backup list cluster.yaml --format json
                """,
            aliases: ["ls"])

        enum Format: String, ExpressibleByArgument, CaseIterable { case text, json }

        @OptionGroup var manifest: ManifestOptions

        @Option(help: "The output format.")
        var format = Format.text

        func run() async throws {
            let list = try await BackupCommand.run(
                { runner in
                    let look = try await runner.observe()
                    return try await runner.answer(to: try Backups.list(in: look), in: look)
                }, with: manifest)
            Console.write(
                format == .json ? list.prettyText : BackupState(list).text.linesSafeForTerminal)
        }
    }

    /// The manifest's only cluster, which has to declare backups.
    static func withBackups(_ manifest: ManifestOptions) async throws -> ManifestFiles.Entry {
        let entry = try manifest.onlyCluster()
        try await about(entry.desired.name) { try Backups.require(in: entry.desired) }
        return entry
    }

    fileprivate static func run<Result>(
        _ operation: (OperationRunner) async throws -> Result, with manifest: ManifestOptions
    ) async throws -> Result {
        try await OperationOptions.defaults(with: manifest).run(
            in: try await withBackups(manifest), operation)
    }
}
