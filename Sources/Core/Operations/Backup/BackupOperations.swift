/// `backup create`: a full backup outside the schedule.
package struct CreateBackup {
    /// The history keeps the former name of this command.
    private let job = Job(name: "backup now", lock: .none, hazards: [], whileUnfinished: .proceed)

    package init() {}

    package func run(by runner: OperationRunner) async throws {
        try await runner.run(job) { look in
            let name = MakeBackup.maker(in: look, beside: try look.present())
            if let pair = look.sitePair, pair.own.role == .standby {
                throw UnknownName(
                    text:
                        "this site is the standby, and only the primary site takes backups; use the manifest of \(pair.other.name)"
                )
            }
            guard look.observed.backups != nil else {
                throw UnknownName(
                    text: "\(name) has no access to object storage; see matriarch plan")
            }
            return try ContainerProgram([], in: name, of: look)
        } work: { maker, shell in
            _ = try await shell.perform(try MakeBackup.command(in: maker.container), on: maker.node)
            {
                try? JSONText.value(of: $0)["name"]?.string
            }
            if maker.service != shell.look.leader?.service { await shell.refreshBackups() }
        }
    }
}

/// `backup verify`, and the controller's scheduled test: restores the latest backup into a temporary copy.
package struct RestoreTest {
    private let job = Job(
        name: "backup verify", lock: .none, hazards: [], whileUnfinished: .proceed)

    package init() {}

    /// - Returns: what follows “passed” in a message, such as ` in 18s`.
    package func run(by runner: OperationRunner) async throws -> String {
        let output = try await runner.run(job) {
            try RestoredCopy(in: $0)
        } work: { copy, shell in
            runner.user.report(.messages(["restoring the latest backup on \(copy.node)"]))
            let command = try copy.prove()
            let result: Result<[UInt8], ProcedureRefusal>
            do throws(ProcedureRefusal) {
                result = .success(
                    try await shell.perform(command, on: copy.node) {
                        BackupState.Proof(printed: $0)?.text
                    })
            } catch {
                result = .failure(error)
            }
            // `status` has to show a failure at once, too.
            await shell.refreshBackups()
            return try result.get()
        }
        return output.flatMap(BackupState.Proof.init(printed:)).map { " in \($0.details)" } ?? ""
    }
}

extension JobShell {
    /// Makes the leader list the object storage again. Otherwise it reports its old list for a few minutes.
    fileprivate func refreshBackups() async {
        guard let (node, command) = try? Backups.lookAgain(in: look) else { return }
        _ = try? await assist(command, on: node)
    }
}
