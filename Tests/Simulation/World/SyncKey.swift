@testable import Core

/// etcd's `/sync` key, which Patroni's leader keeps in both synchronous modes.
struct SyncKey: Hashable, Sendable {
    var leader: MemberName
    /// The members that may confirm a commit: at most one, or with quorum commit every replica that streams.
    var standbys: [MemberName] = []

    var members: [MemberName] { [leader] + standbys }
}

/// Follows patroni/ha.py and quorum.py of Patroni 4, with a `synchronous_node_count` of 1.
extension World {
    /// The leader lists the replicas that stream from it.
    mutating func keepSyncKey() {
        guard dcs.isSynchronous else {
            dcs.sync = nil
            return
        }
        guard let leader = dcs.leader, let its = instances[leader], its.isLeading, its.answers,
            hasQuorum(from: its.node)
        else { return }
        let following = instances.names { $0.isFollowing && areConnected($0.node, its.node) }
        var key = SyncKey(leader: leader)
        if dcs.isQuorum {
            // The replicas get one cycle to connect to a new leader.
            if dcs.sync != nil, now - dcs.leaderSince < dcs.loopWait + .seconds(1) { return }
            key.standbys = Set(following + dcs.standbys.filter(seemsToStream)).sorted()
            // A departed replica stays until one that remains has caught up (members_only.py).
            if following.isEmpty, !key.standbys.isEmpty { return }
        } else if dcs.standbys.count == 1, following.contains(dcs.standbys[0]) {
            key.standbys = dcs.standbys
        } else {
            key.standbys = following.count > 1 ? [seed.pick(following)] : following
        }
        guard key != dcs.sync else { return }
        // Patroni lists a replica only once that has caught up.
        for member in key.standbys where following.contains(member) { log.send(to: member) }
        dcs.sync = key
    }

    /// A replica that stops in order leaves the key first. The leader notices a killed one in its next cycle, and a
    /// silent one when its connection or its member key expires.
    private func seemsToStream(_ member: MemberName) -> Bool {
        guard let listed = dcs.members[member] else { return false }
        return ghosts[member] != nil || instances[member] == nil && now - listed.seen < dcs.loopWait
    }

    /// A quorum keeps its voters across a promotion. The other mode begins without a standby.
    mutating func promoteInSyncKey(_ member: MemberName) {
        guard let key = dcs.sync else { return }
        dcs.sync = SyncKey(
            leader: member, standbys: dcs.isQuorum ? key.members.filter { $0 != member } : [])
    }

    /// The replica that confirms the commits of this moment; `nil` if none can. Either voter of a quorum may be the
    /// faster one. A replica whose replay is held still writes the WAL to its disk.
    var confirmingStandby: MemberName? {
        guard dcs.isSynchronous else { return nil }
        // Without a listed standby, strict mode accepts any replica.
        let names = dcs.standbys.isEmpty && dcs.isStrict ? instances.keys : dcs.standbys
        let able = names.filter { name in
            instances[name].map { $0.isFollowing && leaderIsInReach(of: $0.node) } == true
        }
        let quick = able.filter { instances[$0]?.isHeld == false }
        return quick.isEmpty ? able.first : quick[Int(now.wholeSeconds) % quick.count]
    }

    var commitsWait: Bool {
        dcs.isSynchronous && (dcs.isStrict || !dcs.standbys.isEmpty) && confirmingStandby == nil
    }

    /// Whether the key lets a candidate take the free leader key (`_is_healthiest_node`). With quorum commit, it has
    /// to hear from so many voters that one of them has every confirmed commit.
    func syncKeyAdmits(_ candidate: MemberName, on node: NodeName) -> Bool {
        guard dcs.isSynchronous, let key = dcs.sync else { return true }
        let isListed = key.members.contains(candidate)
        guard dcs.isQuorum else { return isListed }
        let peers = key.members.filter { name in
            name != candidate
                && instances[name].map {
                    $0.answers && $0.takesSessions && areConnected($0.node, node)
                } == true
        }
        let own = log.copies[candidate] ?? Log.Place()
        let ahead = peers.filter { own < log.copies[$0] ?? Log.Place() }
        guard ahead.allSatisfy({ $0 == key.leader }) else { return false }
        let votes = peers.count - ahead.count - (isListed ? 0 : 1)
        return votes >= max(key.standbys.count - 1, 0) || ahead.isEmpty && candidate == key.leader
    }
}
