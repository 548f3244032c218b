/// What an upgrade has changed besides the version, and the extensions that it could not update. The leader's server
/// keeps it, so that it is also shown if the apply was interrupted.
struct UpgradeReport: Codable, Equatable, Sendable {
    static let note = ServerNote<UpgradeReport>("state/upgrade-report.json")

    var version: Int
    /// Seconds since 1970.
    var finishedAt: Int64
    var problems: [String]

    static func advise(_ draft: Draft) {
        let observed = draft.situation.observed
        let recent = draft.situation.desired.nodes.compactMap { node -> UpgradeReport? in
            let server = observed.nodes[node.name]?.value
            guard let report = note.content(on: server), let now = server?.clock else { return nil }
            return report.version == observed.leaderVersion
                && now.distance(since: report.finishedAt) < 86_400 ? report : nil
        }
        for problem in recent.max(by: { $0.finishedAt < $1.finishedAt })?.problems.prefix(51) ?? []
        {
            draft.advise(code: .upgradeDifferences, problem.printable.shortened(toBytes: 600))
        }
    }
}
