import ArgumentParser
import Core

struct MigrateCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "migrate",
        abstract: "Move an existing database into the cluster, with a proof and a rollback.",
        discussion: """
            The manifest's `migration` block names the source. The data is copied with \
            PostgreSQL's logical replication, while applications keep writing. Every command can \
            be repeated after an interruption. See docs/setup/migrate.md.

            Examples:

              matriarch migrate check cluster.yaml
              matriarch migrate start cluster.yaml
              matriarch migrate verify cluster.yaml
              matriarch migrate cutover cluster.yaml
              matriarch migrate finish cluster.yaml
            """,
        subcommands: [
            Check.self, Start.self, Status.self, Verify.self, Cutover.self, Rollback.self,
            Finish.self,
        ])

    struct Check: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "check",
            abstract: "List every obstacle to the migration, and change nothing.",
            discussion: """
                Shows the plan of `migrate start`, and everything that the migration leaves out. \
                Exits with 3 if there is an obstacle.

                Examples:

                  matriarch migrate check cluster.yaml
                """)

        @OptionGroup var manifest: ManifestOptions
        @OptionGroup var color: ColorOptions

        func run() async throws {
            let entry = try manifest.onlyCluster()
            let goal = Goal.migration(MigrationGoal(.following, try await entry.migrationRequest()))
            let look = try await ReadingSession.using(entry.desired) {
                try await $0.look(at: entry.desired, for: goal)
            }
            guard !look.plan.isEmpty else {
                return Console.write("No obstacle was found, and the migration has started.\n")
            }
            let style = color.style(of: .output)
            Console.show(manifest.typed(look.text(of: look.plan, style, for: goal, accepted: [])))
            if !look.plan.blockers.isEmpty { throw ExitCode(3) }
        }
    }

    struct Start: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "start",
            abstract: "Load the schema, copy the data, and follow the source's changes.",
            discussion: """
                Shows the progress until the copy is complete. PostgreSQL keeps copying if you \
                interrupt the command. Run it again to resume waiting, to add tables that were \
                created on both sides, or to copy tables again that failed the proof.

                \(Help.hazards([.replicaIdentity, .sourceLogins, .sourceSubscribers, .dataLoss, .unfinished]))

                Examples:

                  matriarch migrate start cluster.yaml
                """)

        @OptionGroup var operation: OperationOptions

        func run() async throws {
            let entry = try operation.manifest.onlyCluster()
            let procedure = MigrationProcedure(
                try await entry.migrationRequest(), isDryRun: operation.isDryRun)
            try await operation.run(procedure, in: entry)
        }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "status",
            abstract: "Show the lag, the retained WAL, and anything that stopped replication.",
            discussion: """
                Exits with 1 if there is a problem.

                Examples:

                  matriarch migrate status cluster.yaml
                """)

        enum Format: String, ExpressibleByArgument, CaseIterable { case text, json }

        @OptionGroup var manifest: ManifestOptions

        @Option(help: "The output format.")
        var format = Format.text

        func run() async throws {
            let entry = try manifest.onlyCluster()
            let request = try await entry.migrationRequest()
            let survey = try await ReadingSession.using(entry.desired) {
                try await $0.survey(request, in: entry.desired)
            }
            Console.write(
                format == .json
                    ? survey.statusJSON(of: entry.desired.name).prettyText
                    : survey.statusLines.map { manifest.typed($0).safeForTerminal + "\n" }.joined())
            if !survey.problems.isEmpty { throw ExitCode(1) }
        }
    }

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract: "Prove that both databases are equal.",
            discussion: """
                Compares the row count and a hash of every table on both sides, at one common \
                moment. Writers wait for a fraction of a second, and the comparison then reads \
                both databases completely. Also compares definitions, privileges and settings. \
                Exits with 1 if there is a difference.

                Examples:

                  matriarch migrate verify cluster.yaml
                """)

        @OptionGroup var operation: OperationOptions

        func run() async throws {
            var operation = operation
            // The proof changes no data, so it needs no confirmation.
            operation.consent.yes = true
            let entry = try operation.manifest.onlyCluster()
            let request = try await entry.migrationRequest()
            let last = try await ReadingSession.using(entry.desired) {
                try await $0.survey(request, in: entry.desired).proofID
            }
            try await operation.run(in: entry) {
                try await $0.reach(.migration(MigrationGoal(.verified(since: last), request)))
            }
            guard !operation.isDryRun else { return }
            let survey = try await ReadingSession.using(entry.desired) {
                try await $0.survey(request, in: entry.desired)
            }
            let lines = survey.proofLines(in: entry.desired).map(operation.manifest.typed)
            Console.write(lines.map { $0.safeForTerminal + "\n" }.joined())
            if !survey.isProven { throw ExitCode(1) }
        }
    }

    struct Cutover: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cutover",
            abstract: "Stop writes at the source, and open the cluster for writes.",
            discussion: """
                Requires a passing `migrate verify`. Clients of the pooler wait during the \
                switch. Clients that connect to the source directly can no longer write there. \
                Afterwards the source follows the cluster, so that a rollback loses nothing.

                \(Help.hazards([.irreversible, .endSessions, .unfinished]))

                Examples:

                  matriarch migrate cutover cluster.yaml

                  # If the source cannot connect to the cluster
                  matriarch migrate cutover cluster.yaml --accept irreversible
                """)

        @OptionGroup var operation: OperationOptions

        func run() async throws { try await operation.migrate(.cutOver) }
    }

    struct Rollback: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rollback",
            abstract: "Move writes back to the source.",
            discussion: """
                Keeps the writes since the cutover if the source has followed the cluster. \
                Otherwise it requires --accept data-loss.

                \(Help.hazards([.dataLoss, .endSessions, .unfinished]))

                Examples:

                  matriarch migrate rollback cluster.yaml
                """)

        @OptionGroup var operation: OperationOptions

        func run() async throws { try await operation.migrate(.rolledBack) }
    }

    struct Finish: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "finish",
            abstract: "Remove the migration's slots, publications and subscriptions.",
            discussion: """
                Works at any stage. The side that accepts writes continues to do so, and the other \
                side stays read-only. No data is deleted.

                Examples:

                  matriarch migrate finish cluster.yaml
                """)

        @OptionGroup var operation: OperationOptions

        @Flag(help: "Clean up only the cluster, because the source can no longer be reached.")
        var skipSource = false

        func run() async throws { try await operation.migrate(.finished, skipsSource: skipSource) }
    }
}

extension ManifestFiles.Entry {
    fileprivate func migrationRequest() async throws -> MigrationRequest {
        guard let migration = desired.migration else {
            throw Failure(
                "\(desired.name): the manifest has no migration block. Add"
                    + " `migration: { source: { secret: NAME } }`, declare that secret with the"
                    + " source's connection string, and apply (docs/setup/migrate.md)")
        }
        let values = try await secrets(MigrationRequest.secrets(of: migration, in: desired))
        return MigrationRequest(migration, in: desired, secrets: values)
    }
}

extension OperationOptions {
    fileprivate func migrate(_ aim: MigrationGoal.Aim, skipsSource: Bool = false) async throws {
        let entry = try manifest.onlyCluster()
        var request = try await entry.migrationRequest()
        request.skipsSource = skipsSource
        let goal = Goal.migration(MigrationGoal(aim, request))
        try await run(in: entry) { try await $0.reach(goal) }
    }
}

extension ReadingSession {
    fileprivate func survey(_ request: MigrationRequest, in desired: Desired) async throws
        -> MigrationSurvey
    {
        let reading = await observer(of: desired).observe([.migration(request)]).migration
        guard let survey = reading?.value else {
            throw Failure(
                "\(desired.name): the migration's state could not be read: \(reading?.reason ?? "")."
                    .safeForTerminal + " See matriarch status")
        }
        return survey
    }
}
