@testable import Core

/// One of the two processes of a member dies, and its container runs on.
extension World {
    /// A backend is killed. Postgres ends all sessions, and recovers.
    mutating func crashPostgres(of member: MemberName) {
        guard let instance = instances[member], instance.isStill else { return }
        let end = now + .seconds(seed.oneIn(5) ? seed.number(20...50) : seed.number(1...5))
        instances[member]?.activity = .recovering(until: end, leads: instance.isLeading)
        instances[member]?.crashedAt = now
        instances[member]?.dump = nil
    }

    /// Spilo starts it again after half a minute. By then its keys have run out.
    mutating func crashPatroni(of member: MemberName) {
        guard instances[member]?.isStill == true else { return }
        instances[member]?.patroniReturns = now + .seconds(30)
    }

    /// Nobody tells its Postgres of another leader.
    mutating func passWithoutPatroni(_ member: MemberName) {
        guard var instance = instances[member], let end = instance.patroniReturns else { return }
        let leader = dcs.leader.flatMap { instances[$0] }
        if instance.isFollowing, leader?.isLeading != true || !leaderIsInReach(of: instance.node) {
            instance.activity = .detached
        }
        if now >= end {
            instance.patroniReturns = nil
            instance.dcsSeen = now
            if instance.isLeading, dcs.leader != member {
                leadsNoMore(member, instance)
                instance.activity = .idle
            }
        }
        instances[member] = instance
    }
}
