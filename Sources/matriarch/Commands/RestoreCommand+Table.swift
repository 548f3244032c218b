import Core
import Glibc
import LibSSH2

/// One table, by way of a copy that is removed afterwards.
extension RestoreCommand {
    func bringBack(
        _ table: String, at moment: RecoveryTarget, _ source: Backups.Source, _ desired: Desired
    ) async throws {
        let programs = RestoredTable(table, of: database ?? desired.postgres.database, into: name)
        @Sendable func onLeader(_ words: [String], _ streams: Streams) async throws {
            try await Conversation.run("restore --table", desired) {
                try Conversation(words, in: $0.present(), of: $0, streams)
            }
        }
        try await onLeader(programs.check, Streams(input: nil))
        let copyName = "\(name.prefix(50))-table"
        let copy = try await makeCopy(copyName, of: moment, source, desired, isForClients: false)
            .copy
        var outcome = Result<Void, any Error>.success(())
        do {
            try await pipe { input in
                try await onLeader(programs.read, Streams(input: input))
            } from: { output in
                try await Conversation.run("restore --table", desired) { _ in
                    Conversation(
                        node: copy.node, service: ServiceName("copy-\(copyName)"),
                        container: copy.container(copyName), words: programs.write,
                        streams: Streams(input: nil, output: output))
                }
            }
        } catch {
            outcome = .failure(error)
        }
        _ = try await BackupCommand.perform(desired) { _ in
            (copy.node, try RestoredCopy.remove(copyName, desired.project))
        }
        try outcome.get()
    }

    /// Each closes its end when it ends, and so ends the other one.
    private func pipe(
        into read: @escaping @Sendable (Int32) async throws -> Void,
        from write: @escaping @Sendable (Int32) async throws -> Void
    ) async throws {
        var ends: [Int32] = [0, 0]
        guard unsafe Glibc.pipe(&ends) == 0 else { throw Failure("could not create a pipe") }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (work, end) in zip([read, write], ends) {
                group.addTask {
                    defer { close(end) }
                    try await work(end)
                }
            }
            try await group.waitForAll()
        }
    }
}
