/// Whether anything may be done to Postgres at all (S9).
extension MemberStage {
    /// Failsafe mode ends once etcd has a quorum again, so no plan may be refused that brings it back. One
    /// that is made anew would let a replica lead beside the leader.
    var isEtcdMended: Bool {
        let health = situation.health
        return health.isFailsafeActive && health.leaders.count <= 1 && !health.isPaused
            && Rules.etcdMembers(situation.observed) == nil && !draft.etcd.isEmpty
            && (situation.live.count < 2 || !EtcdStage(draft).isFresh)
    }

    /// S9: what stops every step on Postgres, whatever is asked for.
    func isSettled() -> Bool {
        let health = situation.health
        guard health.leaders.count > 1 || health.isPaused || health.isFailsafeActive else {
            return true
        }
        let code: ProblemCode =
            health.leaders.count > 1
            ? .splitBrain : health.isPaused ? .patroniPaused : .failsafeActive
        draft.block(
            code: code, situation.desired.name,
            seen: health.unsettled ?? "the cluster is not in a stable state",
            expected: "exactly one leader, with Patroni neither paused nor in failsafe mode",
            remedy: health.leaders.count > 1
                ? "Run matriarch recover to compare their data and choose which to keep."
                    + " If you do not choose, Patroni will discard rows from one of them."
                : health.isPaused
                    ? "Resume Patroni (matriarch resume), then try again."
                    : wayOutOfFailsafe)
        return false
    }

    private var wayOutOfFailsafe: String {
        guard let leader = situation.health.leader else {
            return "The leader has stepped down. Wait a minute, then run matriarch plan again."
        }
        if EtcdStage(draft).isFresh,
            let replica = situation.topology.members.first(where: { $0.name != leader })
        {
            return
                "etcd's data is lost, and \(leader) remains the leader only while it can"
                + " reach every member. To create a new etcd, first stop one replica by running"
                + " this on \(replica.node):"
                + " \(situation.desired.compose("stop", replica.name)). Writes will then fail."
                + " Wait a minute, then apply to recreate etcd and resume writes. That apply needs"
                + " --accept data-loss, because the stopped replica cannot be queried."
        }
        guard Rules.etcdMembers(situation.observed) != nil else {
            return "Find out why etcd is not responding and repair it, then try again."
        }
        return
            "If etcd was recreated, restart every member, starting with"
            + " the leader. On the leader's server, run:"
            + " \(situation.desired.compose("restart", leader)). Otherwise, check the network"
            + " between the members and etcd, because etcd itself is responding."
    }
}
