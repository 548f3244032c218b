/// `restore --table`: copies one table from a temporary restored copy into a separate schema of the running database.
package struct RestoreTable: Sendable {
    /// Runs both functions at once, each with its end of a pipe, which is closed when the function returns.
    package typealias Pipe =
        @Sendable (
            _ reader: @escaping @Sendable (Int32) async throws -> Void,
            _ writer: @escaping @Sendable (Int32) async throws -> Void
        ) async throws -> Void

    private let programs: RestoredTable
    private let schema: String
    private let restore: RestoreCopy

    package init(
        _ table: String, of database: String, into schema: String, to target: RecoveryTarget,
        from source: BackupSource, backup: String? = nil
    ) {
        (programs, self.schema) = (RestoredTable(table, of: database, into: schema), schema)
        restore = RestoreCopy(
            named: "\(schema.prefix(50))-table", to: target, from: source, backup: backup)
    }

    package func run(by runner: OperationRunner, pipe: @escaping Pipe) async throws {
        // A new table makes the schemas of a migration's two sides differ.
        let job = Job(
            name: "restore", lock: .none, hazards: [],
            whileUnfinished: .init(upgrade: .refuse, migration: .ask, restore: .refuse))
        try await runner.run(job) { look in
            let copy = try await restore.prepare(look, by: runner)
            let check = try ContainerProgram(programs.check, in: look.present(), of: look)
            if let reason = try await runner.answer(to: check.refusal(), in: look) {
                throw ProcedureRefusal(look.observed.redactor().redact(reason))
            }
            return copy
        } describe: { copy in
            [
                "The table would be restored into the schema \(schema), using a temporary copy on \(copy.node)."
            ]
        } work: { copy, shell in
            _ = try await restore.create(copy, isForClients: false, shell, by: runner)
            var failure: (any Error)?
            do {
                // The restore may have taken hours.
                let look = try await runner.observe()
                let reader = try ContainerProgram(programs.read, in: look.present(), of: look)
                let writer = ContainerProgram(
                    node: copy.node, service: ServiceName("copy-\(restore.name)"),
                    container: copy.container(restore.name), words: programs.write)
                try await shell.recording(reader, as: "restore --table") {
                    try await pipe(
                        { try await shell.stream(reader, LocalStreams(input: $0)) },
                        { try await shell.stream(writer, LocalStreams(input: nil, output: $0)) })
                }
            } catch {
                failure = error
            }
            try await shell.assist(
                try RestoredCopy.remove(restore.name, runner.desired.project), on: copy.node)
            if let failure { throw failure }
        }
    }
}
