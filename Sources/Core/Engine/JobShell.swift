/// Runs the commands of a job that has passed its checks. It redacts their errors and writes the history.
struct JobShell: Sendable {
    private let runner: OperationRunner
    private let name: String
    private let shell: any NodeShell
    /// The observation that the job was prepared from.
    let look: Look

    init(_ runner: OperationRunner, _ name: String, _ look: Look, _ shell: any NodeShell) {
        (self.runner, self.name, self.look, self.shell) = (runner, name, look, shell)
    }

    /// Runs the job's main command. The server's history gets one line at the start, and one with the outcome.
    /// - Parameter summary: the result for the history, from the command's output.
    func perform(
        _ command: Command, on node: NodeName, summary: ([UInt8]) -> String? = { _ in nil }
    ) async throws(ProcedureRefusal) -> [UInt8] {
        var record = runner.user.record(of: name, running: [])
        await append(record, on: node)
        let start = runner.time.now
        let outcome = await outcome(of: command, on: node)
        record.ending = .init(
            outcome.word, outcome.reason ?? summary(outcome.output), after: runner.time.now - start)
        await append(record, on: node)
        return try outcome.get()
    }

    /// Runs a command that only prepares or cleans up, and has no line in the history.
    @discardableResult
    func assist(_ command: Command, on node: NodeName) async throws(ProcedureRefusal) -> [UInt8] {
        try await outcome(of: command, on: node).get()
    }

    func perform(_ transfer: Transfer, progress: @escaping @Sendable (ByteCount) -> Void)
        async throws
    {
        let result = try await shell.perform(transfer, progress: progress)
        guard result.succeeded else {
            throw ProcedureRefusal.failure(look.observed.redactor().redact(result.complaint))
        }
    }

    /// For a job that interprets a failure itself.
    func result(of command: Command, on node: NodeName) async throws(NoAnswer) -> CommandResult {
        try await shell.perform(command, on: node)
    }

    private struct Outcome {
        var word: String
        var output: [UInt8] = []
        var reason: String?

        func get() throws(ProcedureRefusal) -> [UInt8] {
            if let reason { throw .failure(reason) }
            return output
        }
    }

    private func outcome(of command: Command, on node: NodeName) async -> Outcome {
        do throws(NoAnswer) {
            let result = try await shell.perform(command, on: node)
            return result.succeeded
                ? Outcome(word: "succeeded", output: result.output)
                : Outcome(word: "failed", reason: look.observed.redactor().redact(result.lastLine))
        } catch {
            return Outcome(word: "unknown", reason: error.text)
        }
    }

    private func append(_ record: CommandRecord, on node: NodeName) async {
        let result = try? await runner.shell.perform(
            HistoryCommands.append(
                .object(record.fields), to: .commands, in: runner.desired.project), on: node)
        if result?.succeeded != true {
            runner.user.report(.messages(["warning: the history on \(node) could not be written"]))
        }
    }
}
