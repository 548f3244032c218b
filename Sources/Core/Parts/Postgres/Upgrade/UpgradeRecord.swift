/// The last major upgrade, as every server with a member records it. An apply that was interrupted after the cutover
/// resumes from this record, because nothing else shows whether the statistics were collected.
struct UpgradeRecord: Codable, Hashable, Sendable {
    static let note = ServerNote<UpgradeRecord>("state/upgrade.json")

    var from: Int
    var to: Int
    var isFinished = false
    /// By the server's own clock. Data that was last used before then is not a replica's data from this upgrade.
    var begunAt: Int64?
}

extension Observed {
    /// The record on the leader's server (S14). Without a leader, the first one that any server has.
    var upgradeRecord: UpgradeRecord? {
        let servers = nodes.sorted { $0.key < $1.key }.compactMap(\.value.value)
        let leaders = leader.map { leader in servers.filter { $0.container(leader.service) != nil }
        }
        return (leaders ?? servers).lazy.compactMap { UpgradeRecord.note.content(on: $0) }.first
    }

    /// The major version that the leader runs; `nil` without a leader.
    var leaderVersion: Int? { leader.flatMap { members[$0]?.value?.majorVersion } }
}
