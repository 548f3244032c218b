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

    /// Sets how far a member's data goes after the data was replaced; `nil`: it has none.
    mutating func place(_ place: Place?, of member: MemberName) {
        // A place from the log of servers that were lost means nothing in this one.
        copies[member] = place.map { $0.branch < forks.count ? $0 : confirmed }
    }

    /// A member commits rows on a branch of its own, while the leader goes on.
    mutating func diverge(_ member: MemberName, rows: Int) {
        let own = copies[member, default: Place()]
        forks.append(own)
        copies[member] = Place(branch: forks.count - 1, rows: own.rows + rows)
    }

    /// Where each earlier branch was left on the way to a place, the oldest first.
    func ancestry(of place: Place) -> [Place] {
        let fork = forks[place.branch]
        return fork.branch == 0 ? [] : ancestry(of: fork) + [fork]
    }

    /// How many rows the first place has that the second one lacks.
    func rows(of place: Place, beyond own: Place) -> Int {
        var (one, other) = (own, place)
        while one.branch != other.branch {
            if one.branch > other.branch {
                one = forks[one.branch]
            } else {
                other = forks[other.branch]
            }
        }
        return place.rows - min(one.rows, other.rows)
    }

    /// - Returns: how many confirmed rows the new leader lacks.
    mutating func promote(_ member: MemberName) -> Int {
        let own = copies[member, default: Place()]
        let lost = rows(of: confirmed, beyond: own)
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

    /// A commit waits for one standby. The others are a row behind.
    mutating func sendRows(behind: Int) {
        let confirming = confirmingStandby
        if let confirming { log.send(to: confirming) }
        for (member, instance) in instances where instance.receives && !instance.isHeld {
            guard leaderIsInReach(of: instance.node) else { continue }
            log.send(to: member, behind: behind)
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
