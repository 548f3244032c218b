/// `restore --forget`: deletes the data that restores, recoveries and upgrades have set aside on the members.
package struct ForgetOldData: Sendable {
    private let job = Job(
        name: "restore --forget", lock: .cluster, hazards: [.dataLoss],
        whileUnfinished: .init(upgrade: .refuse, migration: .proceed, restore: .refuse),
        needs: [.logins])

    package init() {}

    /// Why the current data is not known to be usable; `nil` if it is.
    private static func doubt(about look: Look) -> String? {
        guard look.plan.health == .healthy else { return "the cluster is not healthy" }
        guard look.leaderStatistics.value != nil else {
            return "the leader's databases could not be checked"
        }
        // Other critical concerns do not count, because this may be what frees a full disk.
        let doubts: Set<ProblemCode?> = [.dataCorruption, .databaseClosed, .statisticsUnavailable]
        return look.plan.concerns.first { doubts.contains($0.code) }?.text
    }

    package func run(by runner: OperationRunner) async throws {
        // The consent does not extend to data that an apply sets aside while this job waits for the lock.
        var confirmed: [MemberName: [Int?]]?
        try await runner.run(job) { look in
            if let doubt = Self.doubt(about: look) {
                throw ProcedureRefusal(
                    "the old data was not deleted, because \(doubt). See matriarch status, and"
                        + " run matriarch restore --forget when that is resolved")
            }
            let lineage = look.observed.members.mapValues {
                [$0.value?.timeline, $0.value?.majorVersion]
            }
            guard confirmed ?? lineage == lineage else {
                throw ProcedureRefusal(
                    "the cluster changed in the meantime, so its old data was not deleted; check it, and try again"
                )
            }
            confirmed = lineage
        } describe: { _ in
            [
                "This deletes the data.aside-… directories of every member, including data preserved by `recover`."
            ]
        } work: { _, shell in
            var bytes: Int64 = 0
            for (_, place) in shell.look.membersThatRun.sorted(by: { $0.key < $1.key }) {
                let output = try await shell.perform(
                    try SetDataAside.forget(in: place.container), on: place.node)
                bytes +=
                    (Int64(String(decoding: output, as: UTF8.self).filter(\.isNumber).prefix(12))
                        ?? 0) << 10
            }
            let removed =
                "Removed the old data: \(ByteCount(bytes).rounded) in total across all servers."
            runner.user.report(.results([bytes == 0 ? "There is no old data." : removed]))
        }
    }
}
