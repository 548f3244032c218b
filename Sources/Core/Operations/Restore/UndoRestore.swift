/// `restore --undo`: returns to the state before the last in-place restore.
///
/// The data that the restore has set aside needs no object storage, so it is the way back from a restore that failed.
/// After a complete restore, the backups are preferred, because a restore also applies today's roles and passwords.
package struct UndoRestore: Sendable {
    enum Way: Equatable {
        /// Rename the data that was set aside, and start the cluster.
        case setAsideData
        /// Restore this lineage if object storage has all of it, and otherwise use the data that was set aside.
        case either(lineage: String, until: Int64)
        case backups(RestoreProcedure.Selection)
        case alreadyUndone
    }

    /// The seconds by which the last archived WAL may precede a member's last write to its control file.
    private static let tolerance: Int64 = 30

    package init() {}

    package func run(by runner: OperationRunner) async throws {
        let look = try await runner.observe(for: .restoreUndone)
        let name = runner.desired.name
        switch Self.way(in: look) {
        case .alreadyUndone:
            return runner.user.report(
                .results(["\(name) already has its data from before the last restore"]))
        case .backups(let selection): return try await restore(selection, by: runner)
        case .either(let lineage, let until):
            guard let reason = await whyIncomplete(lineage, until: until, look, runner) else {
                return try await restore(.lineage(lineage), by: runner)
            }
            runner.user.report(
                .messages(["\(name): using the data that was set aside, because \(reason)"]))
        case .setAsideData: break
        }
        try await runner.reach(.restoreUndone)
        guard !runner.user.isDryRun else { return }
        try await runner.reach(.working(nil), isConfirmed: true)
        runner.user.report(.results(["To update roles and extensions, now run matriarch apply"]))
    }

    static func way(in look: Look) -> Way {
        let isUnfinished = UnfinishedWork.restore.isFound(in: look.topology, look.observed)
        let previous = look.observed.dataBeforeRestore.values
        guard let lineage = previous.first?.markedLineage,
            let time = previous.map(\.writtenAt).max()
        else { return isUnfinished && look.leader == nil ? .setAsideData : .backups(.previous) }
        guard let current = look.observed.backups?.current else { return .setAsideData }
        // An earlier --undo has restored that lineage. The procedure finishes whatever is left of it.
        if current.request?.target == .latest, current.request?.source == .lineage(lineage),
            current.name != lineage
        {
            return .backups(.lineage(lineage))
        }
        guard RecordRestore.nodes(in: look.observed).isEmpty else { return .setAsideData }
        guard current.name == lineage else {
            // After a major upgrade, there is no restore to undo any more.
            guard current.isRestored else { return .backups(.previous) }
            return previous.contains { $0.hasUnarchivedWAL == true }
                ? .setAsideData : .either(lineage: lineage, until: time)
        }
        // An earlier --undo may have been interrupted while it started the members.
        let isStopped = look.membersThatRun.count < look.memberContainers.count
        return isStopped && previous.allSatisfy(\.isCurrent) ? .setAsideData : .alreadyUndone
    }

    private func restore(_ selection: RestoreProcedure.Selection, by runner: OperationRunner)
        async throws
    {
        var request = RestoreProcedure.Request(
            to: .latest, from: selection, accepted: runner.user.accepted,
            isDryRun: runner.user.isDryRun)
        request.isUndo = true
        try await runner.run(RestoreProcedure(request))
    }

    /// - Returns: `nil` if the backups of a lineage reach the time at which its data was last used.
    private func whyIncomplete(
        _ lineage: String, until time: Int64, _ look: Look, _ runner: OperationRunner
    ) async -> String? {
        do {
            let question = try Backups.check(.latest, in: .lineage(lineage), look)
            let source = Backups.Source(try await runner.answer(to: question, in: look))
            return source.end ?? 0 >= time - Self.tolerance
                ? nil : "object storage may lack its last transactions"
        } catch {
            return "Matriarch "
                + ((error as? ProcedureRefusal)?.text ?? "could not check the backups")
        }
    }
}
