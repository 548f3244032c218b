/// A command that runs until it is released, or the connection is lost.
package struct HeldCommand: Sendable {
    /// The first line that it wrote, without its end.
    package let firstLine: String
    fileprivate let connection: SSHConnection
    fileprivate let id: Int

    /// Whether it still runs, as far as we know: a lost connection shows after some 30 s, and at
    /// once where this process itself had been stopped for that long.
    package func isAlive() async -> Bool { await connection.isRunning(id) }

    /// Sends the line `released`, ends the input, and waits a few seconds for the command to exit.
    package func release() async { await connection.release(id, limit: .seconds(5)) }
}

/// How `SSHConnection.hold` went.
package enum Holding: Sendable {
    case held(HeldCommand)
    /// It ended before it had written a line.
    case ended(CommandAnswer)
}

extension SSHConnection {
    /// Runs `command`, gives it `input` and leaves its input open: a command that reads to the end of
    /// it, as `cat` does, runs until it is released. When this process or the connection dies the
    /// server ends the input too, unless nothing tells it so: hence the beat.
    ///
    /// - Parameters:
    ///   - limit: for the first line of its output.
    ///   - mark: as for `execute`; the first line is the one after it.
    ///   - beat: how often it is given an empty line from then on.
    package func hold(
        _ command: String, input: [UInt8] = [], limit: Duration, mark: String? = nil,
        beat: Duration
    ) async throws(ExecutionFailure) -> Holding {
        return try await run { id, continuation in
            Pump(
                id: id, .command(command), input: input, limit: limit,
                outputLimit: limits.beforeCommand,
                begin: OwnBeginning(after: mark, within: limits.beforeCommand), beat: beat,
                hearFirstLine: { line in
                    let held = HeldCommand(
                        firstLine: String(decoding: line, as: UTF8.self), connection: self, id: id)
                    continuation.resume(returning: .success(.held(held)))
                },
                report: { continuation.resume(returning: $0.map { .ended($0) }) })
        }
    }

    func isRunning(_ id: Int) -> Bool {
        failure == nil && lastHeard + Self.silenceOfTheLost > .now
            && pumps.contains { $0.id == id && $0.phase == .open }
    }

    func release(_ id: Int, limit: Duration) async {
        guard let pump = pumps.first(where: { $0.id == id && $0.phase == .open && $0.isHeld })
        else { return }
        await withCheckedContinuation { continuation in
            pump.release(by: .now + limit) { _ in continuation.resume() }
            turn()
        }
    }
}
