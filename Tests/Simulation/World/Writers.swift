@testable import Core

/// What clients have felt. One of them goes to the leader by itself, and one through each pooler. Each commits a
/// row a tick.
struct Felt: Sendable {
    var rows = 0
    /// Confirmed, and missing on a later leader.
    var lostRows = 0
    /// How often writes ended, and how long nobody could write.
    var pauses = 0
    var withoutWrites = Duration.zero
    /// Transactions of clients at a pooler that failed, and how long the longest one waited there.
    var failed = 0
    var longestWait = Duration.zero
}

struct Writers: Sendable {
    var felt = Felt()
    fileprivate var servedAt = Duration.zero
    fileprivate(set) var areServed = false
    /// Since when the client of a pooler has had no answer.
    fileprivate var waitingSince = Roster<NodeName, Duration>()
}

extension World {
    /// Whoever has the key, runs and is heard by HAProxy's checks. A commit waits for a synchronous standby.
    private var servingLeader: MemberName? {
        guard let leader = dcs.leader, let instance = instances[leader], instance.isLeading,
            instance.answers
        else { return nil }
        return commitsWait ? nil : leader
    }

    mutating func serveWriters() {
        let (passed, leader) = (now - writers.servedAt, servingLeader)
        let isCut = leader == nil && writers.areServed
        if let leader {
            let rows = Int(passed / Self.tick)
            log.commit(rows, on: leader)
            writers.felt.rows += rows
        } else {
            writers.felt.withoutWrites += passed
        }
        if dcs.leader.flatMap({ instances[$0] })?.isLeading == true {
            sendRows(behind: leader == nil ? 0 : 1)
        }
        if isCut { writers.felt.pauses += 1 }
        (writers.servedAt, writers.areServed) = (now, leader != nil)
        for node in poolers { serveWriter(at: node, isCut: isCut) }
    }

    /// A pause lets the transaction under way end, and keeps the next one waiting.
    private mutating func serveWriter(at node: NodeName, isCut: Bool) {
        let isPaused = waiting[node]?.isPaused == true
        if isCut, !isPaused { writers.felt.failed += 1 }
        let since = writers.waitingSince[node]
        if let since { writers.felt.longestWait = max(writers.felt.longestWait, now - since) }
        writers.waitingSince[node] = writers.areServed && !isPaused ? nil : since ?? now
    }
}
