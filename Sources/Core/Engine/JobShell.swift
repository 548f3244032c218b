/// Runs the commands of a job that has passed its checks. It redacts their errors and writes the history.
struct JobShell: Sendable {
    private let runner: OperationRunner
    private let name: String
    private let shell: any NodeShell
    private let holder: any NodeHolder
    /// Under the cluster's lock, everything that a command prints arrives as its errors (`Command.underLock`).
    private var isLocked: Bool { shell is LockedWorld }
    /// The observation that the job was prepared from.
    let look: Look

    init(
        _ runner: OperationRunner, _ name: String, _ look: Look, _ shell: any NodeShell,
        holder: (any NodeHolder)? = nil
    ) {
        self.holder = holder ?? runner.holder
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

    /// Runs `body`, which streams a program. That server's history gets one line at the start, and one with the outcome.
    func recording(
        _ program: ContainerProgram, as command: String? = nil, _ body: () async throws -> Void
    ) async throws {
        var record = runner.user.record(of: command ?? name, running: [])
        record.container = program.service.rawValue
        await append(record, on: program.node)
        let start = runner.time.now
        var (outcome, failure) = (Outcome(word: "succeeded"), (any Error)?.none)
        do {
            try await body()
        } catch let lost as NoAnswer {
            outcome = Outcome(word: "unknown", reason: lost.text)
            failure = ProcedureRefusal.failure(lost.text)
        } catch {
            // The program's own messages stay out of the history, because they can quote rows.
            outcome = Outcome(
                word: "failed", reason: (error as? ProcedureRefusal)?.text ?? "\(error)")
            failure = error
        }
        record.ending = .init(outcome.word, outcome.reason, after: runner.time.now - start)
        await append(record, on: program.node)
        if let failure { throw failure }
    }

    /// Runs a program with streams of this machine, under the job's lock. Its errors go to standard error.
    /// - Throws: `ProgramFailure`, or `NoAnswer`, which `recording` interprets.
    func stream(_ program: ContainerProgram, _ streams: LocalStreams) async throws {
        let script = try ContainerExec.script(
            program.words, in: program.container, hasTerminal: false)
        switch try await shell.stream(Command(name, script), on: program.node, streams) {
        case .exited(0): return
        case .exited(let code): throw ProgramFailure(code: code)
        case .signalled(let name):
            throw ProcedureRefusal.failure("the program was terminated by SIG\(name)")
        }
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

    /// Takes a hold, which lasts until it is released or the connection is lost (S15).
    func take(_ hold: Hold) async throws -> any HeldNode {
        switch try await holder.hold(hold.command, on: hold.node, beat: Hold.beat) {
        case .held(let held): return held
        case .ended(let result):
            throw ProcedureRefusal.failure(
                look.observed.redactor().redact(result.words ?? result.complaint))
        }
    }

    /// Runs a client of the cluster. It is outside the lock, so that a repair after an interruption need not wait for it.
    /// - Returns: `nil` if the connection was lost.
    func accompany(with command: Command, on node: NodeName) async -> CommandResult? {
        try? await runner.shell.perform(command, on: node)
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
                ? Outcome(word: "succeeded", output: isLocked ? result.errors : result.output)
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
