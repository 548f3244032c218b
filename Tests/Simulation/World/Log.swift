@testable import Core

/// Postgres' log, in rows. Each leader begins a branch of its own where its copy ended.
struct Log: Sendable {
    struct Place: Comparable, Sendable {
        var branch = 0
        /// Rows before it, those of earlier branches among them.
        var rows = 0

        static func < (left: Self, right: Self) -> Bool {
            (left.branch, left.rows) < (right.branch, right.rows)
        }
    }

    /// Where each branch left an earlier one.
    private var forks = [Place()]
    /// The last row that a client was told is committed.
    private(set) var confirmed = Place()
    /// How far each member's data goes.
    private(set) var copies = Roster<MemberName, Place>()

    mutating func commit(_ rows: Int, on leader: MemberName) {
        confirmed.rows += rows
        copies[leader] = confirmed
    }

    /// - Parameter behind: rows that are still on their way.
    mutating func send(to member: MemberName, behind: Int = 0) {
        let rows = max(confirmed.rows - behind, forks[confirmed.branch].rows)
        let sent = Place(branch: confirmed.branch, rows: rows)
        if copies[member, default: Place()] < sent { copies[member] = sent }
    }

    /// - Returns: how many confirmed rows the new leader lacks.
    mutating func promote(_ member: MemberName) -> Int {
        let own = copies[member, default: Place()]
        var (one, other) = (own, confirmed)
        while one.branch != other.branch {
            if one.branch > other.branch {
                one = forks[one.branch]
            } else {
                other = forks[other.branch]
            }
        }
        let lost = confirmed.rows - min(one.rows, other.rows)
        forks.append(own)
        confirmed = Place(branch: forks.count - 1, rows: own.rows)
        copies[member] = confirmed
        return lost
    }
}

extension World {
    /// A leader that stops in order first sends all that it has to those who stream.
    mutating func sendLastRows(of leader: MemberName) {
        guard dcs.leader == leader else { return }
        sendRows(behind: 0)
    }

    /// A commit waits for the synchronous standby. The others are a row behind.
    mutating func sendRows(behind: Int) {
        for (member, instance) in instances where instance.receives && !instance.isHeld {
            guard leaderIsInReach(of: instance.node) else { continue }
            log.send(to: member, behind: member == dcs.sync ? 0 : behind)
        }
    }
}

extension Instance {
    fileprivate var receives: Bool {
        switch activity {
        case .following, .cloning: true
        default: false
        }
    }
}
