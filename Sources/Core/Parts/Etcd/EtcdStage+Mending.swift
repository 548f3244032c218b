/// Members that are not as declared.
extension EtcdStage {
    func mend(_ member: EtcdMember, after last: inout [StepID], awaitingQuorum: Bool = false) {
        let address = member.address
        let before = last
        let after = draft.prepared + last
        let isLearner = isLearner(member.name)
        let healthy = Condition.etcdMemberHealthy(member.name, isLearner: isLearner)
        switch situation.standing(address) {
        case .unknown: return
        case .absent: last = bringBack(member, after: after)
        case .present(let container, let changes):
            if wasRemoved(member, container) {
                last = rejoin(member, container, after: after)
            } else if hasLostData(member, container) {
                let gone = forget(member, after: after, guards: [.containerDown(address)])
                last = rejoin(member, container, after: [gone])
                return
            } else if container.state.isDown, isEmptied(member) {
                // Docker cannot start it, or etcd would begin with nothing.
                tellOfLoss(member)
            } else if !changes.isEmpty {
                guard isListedWhereItWillBe(member, changes),
                    EtcdUpgrade(draft).isAllowed(member, from: container.image)
                else { return }
                let after = EtcdUpgrade(draft).snapshot(from: container.image, after: after)
                let isRunning = container.state == .running
                let isOutage = isRunning && !awaitingQuorum && breaksQuorum
                last = [
                    draft.add(
                        "recreate:\(address.service)@\(address.node)",
                        .container(.recreate, address, .etcd(member.name)),
                        because: changes.map(\.cause), after: after,
                        guards: recreationGuards(
                            member, container.state, awaitingQuorum: awaitingQuorum),
                        done: healthy, disruption: isOutage ? .outage : .none)
                ]
            } else if container.state == .paused {
                // Its note says so: what somebody paused is not started.
            } else if container.state != .running {
                last = [
                    draft.add(
                        "start:\(address.service)@\(address.node)",
                        .container(.start, address, .etcd(member.name)),
                        because: [.broken("its container \(container.state.phrase)")],
                        after: after, done: healthy)
                ]
            } else if isLearner {
                last = [promote(member.name, after: after)]
                return
            }
            if isLearner, last != before {
                last = [promote(member.name, after: last)]
            }
        }
    }

    /// Nobody waits for the health of what is to be mended. Without a quorum nobody is healthy, and
    /// those that are down or ill have to come back: where it is so.
    private func recreationGuards(
        _ member: EtcdMember, _ state: ContainerState, awaitingQuorum: Bool
    ) -> [Guard] {
        let observed = situation.observed
        let isRunning = state == .running
        // Several that are down may need each other for their health.
        if state.isDown, Rules.etcdHealthy(besides: [member.name], observed) != .holds {
            let isDown = Guard.containerDown(member.address)
            // One that fails again and again runs, and votes, between its ends (S5).
            return state == .restarting ? [isDown, .etcdLosesNothing(member.name)] : [isDown]
        }
        if awaitingQuorum || (isRunning && observed.etcd[member.name]?.value?.isHealthy == true) {
            return [.etcdHealthy(besides: [])]
        }
        if Rules.etcdMembers(observed) == nil {
            return isRunning ? [.etcdLosesNothing(member.name)] : []
        }
        let isOutage = isRunning && breaksQuorum
        return isOutage ? [] : [.etcdHealthy(besides: [member.name])]
    }

    /// Whether the others are too few while one is down: of one or two voters. The dead that leave
    /// are gone by then. An etcd that does not answer may still have a quorum, and lose it (S4).
    var breaksQuorum: Bool {
        guard let listed = Rules.etcdMembers(situation.observed) else { return true }
        let voters = listed.count { !$0.isLearner && !isDead(EtcdName($0.name)) }
        return voters - 1 < voters / 2 + 1
    }
}
