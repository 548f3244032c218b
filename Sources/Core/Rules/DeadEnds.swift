/// Conditions that cannot become true any more. A step that waits for one would hold the cluster's lock until its
/// limit, and so keep the operator from repairing the cluster.
extension Rules {
    /// Why waiting does not help a condition that is not met; `nil` if it may.
    /// - Parameter isConfirmed: the step's action is known to have finished.
    func deadEnd(of condition: Condition, isConfirmed: Bool) -> String? {
        noElection(for: condition) ?? (isConfirmed ? undone(condition) : nil)
    }

    private func noElection(for condition: Condition) -> String? {
        switch condition {
        case .leads, .leadsFirst, .someoneLeads, .leaderReplaced, .leaderRuns, .streaming,
            .memberHealthy, .noPendingRestart, .restarted, .memberForgotten:
            let election = election
            guard health.leaders.isEmpty, election.lockHolder == nil,
                let obstacle = election.obstacle, obstacle == .paused || election.isDeadlocked
            else { return nil }
            return "Patroni cannot elect a leader, because \(obstacle.text)"
        case .commandSucceeded, .imagePresent, .containerHealthy, .containerStopped,
            .containerAbsent, .etcdMemberHealthy, .etcdMemberAbsent, .memberServes,
            .configurationHolds, .componentWorks, .followsOtherSite:
            return nil
        }
    }

    /// What has undone the action. A reading that failed shows nothing of the kind.
    private func undone(_ condition: Condition) -> String? {
        switch condition {
        case .commandSucceeded, .someoneLeads, .followsOtherSite, .memberForgotten: nil
        case .imagePresent(let node, let image):
            observed.nodes[node]?.value.map { _ in "\(image) is no longer on \(node)" }
        case .containerStopped(let address), .containerAbsent(let address, _):
            observed.container(address).map { "\(address) \($0.state.phrase) again" }
        case .containerHealthy(let address), .componentWorks(let address, _): gone(address)
        case .etcdMemberHealthy(let name, _):
            topology.node(of: name).flatMap { gone(ContainerAddress(name.service, on: $0)) }
        case .etcdMemberAbsent(let name):
            Self.etcdMembers(observed).map { _ in "etcd lists \(name) again" }
        case .configurationHolds:
            observed.configuration?.value.map { _ in "Patroni's configuration was changed again" }
        case .leaderRuns(let version):
            health.leading?.answer?.majorVersion.flatMap {
                $0 == version ? nil : "the leader runs PostgreSQL \($0) instead of \(version)"
            }
        case .leaderReplaced(let name):
            health.leader == name && health.stuckLeader == nil
                ? "\(name) is running as the leader again" : nil
        case .leads(let name): otherLeader(than: name) ?? down(name) ?? exitedReplica(of: name)
        case .leadsFirst(let name): otherLeader(than: name) ?? down(name)
        case .memberServes(let name), .streaming(let name, _), .memberHealthy(let name, _):
            down(name)
        case .restarted(let name, _, _): down(name) ?? exitedReplica(of: name)
        case .noPendingRestart(let name, _):
            down(name) ?? exitedReplica(of: name)
                ?? (health[name].serves && health[name].answer?.pendingRestart == true
                    ? "\(name) needs another restart" : nil)
        }
    }

    private func otherLeader(than name: MemberName) -> String? {
        health.leader.flatMap {
            $0 == name ? nil : "\($0) has become the leader instead of \(name)"
        }
    }

    private func down(_ name: MemberName) -> String? {
        guard !health[name].serves else { return nil }
        return topology.member(name).flatMap { gone($0.address) }
            ?? (health.isPaused
                ? "Patroni is paused, and does not start \(name) until you run matriarch resume"
                : nil)
    }

    /// A step on the leader waits for all replicas to follow it.
    private func exitedReplica(of leader: MemberName) -> String? {
        guard health.leader == leader else { return nil }
        let excused = Self.withoutRoom(topology, observed)
        return topology.members.lazy.filter {
            !excused.contains($0.name) && observed.container($0.address) != nil
        }.compactMap { gone($0.address) }.first
    }

    /// Docker does not start a container again that is in one of these states.
    private func gone(_ address: ContainerAddress) -> String? {
        guard let node = observed.nodes[address.node]?.value else { return nil }
        guard let container = node.container(address.service) else {
            return topology.desired.components.declared(address.service).map { $0 is any Component }
                == false ? nil : "\(address) has no container"
        }
        return [.exited, .dead].contains(container.state)
            ? "\(address) \(container.state.phrase)" : nil
    }
}
