/// A switchover that may go to one of several members.
///
/// In synchronous mode Patroni switches over only to the synchronous standby, and it chooses that member
/// itself. The plan lists the members that may take over, and the run picks one when it reads the guards.
extension Run {
    /// Points the switchover at the synchronous standby, and makes later switchovers start from it.
    mutating func chooseSuccessor(_ position: Int, seeing observed: Observed) {
        guard let candidates = states[position].step.switchoverCandidates, candidates.count > 1
        else { return }
        let chosen = ClusterHealth(observed)
            .successor(planned: candidates[0], alternatives: Array(candidates.dropFirst()))
        states[position].step.switchOver(to: chosen)
        for later in states.indices.dropFirst(position + 1) {
            guard case .patroni(.switchover(let from, _)) = states[later].step.action,
                candidates.contains(from), let leader = topology.member(chosen)
            else { continue }
            states[later].step.switchOver(from: leader)
            for before in states[later].step.after.compactMap({ index[$0] }) {
                guard var checkpoint = states[before].step.action.task as? Checkpoint else {
                    continue
                }
                checkpoint.member = chosen
                states[before].step.action = .task(checkpoint)
            }
        }
    }
}

extension Step {
    /// The members that a switchover may make the leader, the planned one first; `nil` for other steps.
    var switchoverCandidates: [MemberName]? {
        for case .switchoverPossible(_, let to, _, _, let alternatives) in guards {
            return [to] + alternatives
        }
        return nil
    }

    fileprivate mutating func switchOver(to new: MemberName) {
        guard case .patroni(.switchover(let from, _)) = action else { return }
        action = .patroni(.switchover(from: from, to: new))
        done = .leads(new)
        guards = guards.map { rule in
            guard case .switchoverPossible(_, let to, let lag, let isOptional, let others) = rule
            else { return rule }
            return .switchoverPossible(
                from: from, to: new, maxLag: lag, isOptional: isOptional,
                alternatives: ([to] + others).filter { $0 != new })
        }
    }

    fileprivate mutating func switchOver(from leader: PlacedMember) {
        guard case .patroni(.switchover(let planned, let to)) = action else { return }
        action = .patroni(.switchover(from: leader.name, to: to))
        guards = guards.map { rule in
            switch rule {
            case .switchoverPossible(_, _, let lag, let isOptional, let others):
                .switchoverPossible(
                    from: leader.name, to: to, maxLag: lag, isOptional: isOptional,
                    alternatives: others)
            case .othersStreaming(planned, let lag):
                .othersStreaming(besides: leader.name, maxLag: lag)
            case .nothingUnderWay: .nothingUnderWay(leader.address)
            case .losesOnly(_, let known): .losesOnly(leader.name, known)
            default: rule
            }
        }
    }
}
