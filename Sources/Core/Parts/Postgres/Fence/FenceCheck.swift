extension Look {
    private static let fenceCheck = Trial(
        code: .checkFence, name: "a replaced leader stops accepting writes")

    /// The check of `verify` for the fence, where the observation decides it. Otherwise `fenceTrials` has the check.
    var fenceCheck: Promise? {
        guard topology.desired.postgres.requiresFence, fenceTrials.isEmpty else { return nil }
        let containers = topology.members.map { ($0.name, observed.container($0.address)) }
        let lacking = containers.filter { $0.1?.mounts.hasFence == false }.map(\.0.rawValue)
        if !lacking.isEmpty {
            return Self.fenceResult(
                .broken, "no fence on \(lacking.joined(separator: ", "))",
                remedy:
                    containers.contains { $0.1?.managedBy == nil }
                    ? "set postgres.fence: true and apply, which recreates those members one at a time"
                    : "run matriarch apply, which recreates those members one at a time"
            )
        }
        if let (name, _) = containers.first(where: { $0.1 == nil }) {
            return Self.fenceResult(.unknown, "the container of \(name) could not be checked")
        }
        return health.isPaused
            ? Self.fenceResult(.holds, "every member has the fence, which is off during the pause")
            : Self.fenceResult(.unknown, "there is no leader whose fence could be checked")
    }

    /// Asks the leader's fence whether Patroni has armed it, once every member has a fence.
    var fenceTrials: [Trial: Question<Promise>] {
        guard topology.desired.postgres.requiresFence, !health.isPaused, let leader = health.leader,
            let place = membersThatRun[leader],
            topology.members.allSatisfy({ observed.container($0.address)?.mounts.hasFence == true })
        else { return [:] }
        let question = Question(
            on: place.node, within: .seconds(20),
            read: { Self.fenceResult(of: leader, state: String(decoding: $0, as: UTF8.self)) }
        ) {
            "exec docker exec \(try ShellWord.quote(place.container)) python3 -I \(Fence.mount.target) check\n"
        }
        return [Self.fenceCheck: question]
    }

    private static func fenceResult(of leader: MemberName, state: String) -> Promise {
        switch state {
        case "armed\n":
            fenceResult(.holds, "every member has the fence, and it is armed on \(leader)")
        case "disarmed\n":
            fenceResult(
                .broken, "the Patroni of \(leader) has not armed the fence",
                remedy: "see matriarch explain \(ProblemCode.checkFence)")
        case "stopped\n":
            fenceResult(
                .broken, "the fence of \(leader) is not running",
                remedy: "look for the cause in the log: matriarch logs \(leader)")
        default: fenceResult(.unknown, "the fence of \(leader) gave an unexpected answer")
        }
    }

    private static func fenceResult(
        _ verdict: Promise.Verdict, _ text: String, remedy: String? = nil
    ) -> Promise {
        Promise(code: fenceCheck.code, fenceCheck.name, verdict, text, remedy: remedy)
    }
}
