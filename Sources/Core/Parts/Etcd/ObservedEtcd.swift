/// One etcd member's own answer.
package struct ObservedEtcd: Equatable, Sendable, Codable {
    package var isHealthy: Bool
    /// The member list as this member knows it; empty of a learner, which tells nobody.
    package var members: [EtcdPeer]
    /// This member's own id; etcd's ids are unsigned 64 bit.
    package var memberID: UInt64
    package var leaderID: UInt64?
    /// `NOSPACE`, `CORRUPT`: one that is on in the cluster; `nil`: none was told.
    package var alarm: String?
    /// Of its database's file, and what that may grow to; `nil`: it did not tell.
    package var size: ByteCount?
    package var quota: ByteCount?
    /// What of the file is not free; `nil`: it did not tell.
    package var used: ByteCount?
    package var isLeader: Bool { leaderID == memberID }
}

extension ObservedEtcd {
    /// What is wrong with one that is not healthy, after its name.
    var trouble: String {
        switch alarm {
        case "NOSPACE": "has reached its storage quota and is rejecting writes"
        case let alarm?: "has raised the alarm \(alarm)"
        case nil: "is not healthy"
        }
    }
}

/// One line of etcd's member list.
package struct EtcdPeer: Equatable, Sendable, Codable {
    package var id: UInt64
    /// Empty until the member first started.
    package var name: String
    package var isLearner = false
    package var peerURLs: [String] = []
    /// It has published its client URLs, which it does when it first joins.
    package var hasStarted = true
    /// What it goes by: its name, or its id as etcdctl prints it while it has none.
    package var label: EtcdName { EtcdName(name.isEmpty ? String(id, radix: 16) : name) }
}
