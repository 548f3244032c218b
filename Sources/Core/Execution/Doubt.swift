/// What an act whose answer was lost has come to.
extension Traits {
    /// What has to be read before the rest here can be told.
    var needsInDoubt: Set<ReadingNeed> {
        guard let target, repetition == .whereAbsent || trace != nil else { return [] }
        return [.node(target.node)]
    }

    /// Whether the act may be done once more, judged by what is there now.
    func mayRepeat(seeing observed: Observed) -> Bool {
        switch repetition {
        case .always: return true
        case .never: return false
        case .whereAbsent:
            guard let target, let node = observed.nodes[target.node]?.value else { return false }
            return node.container(target.service) == nil
        }
    }

    /// Why the act cannot be told to be over; `nil` when its trace is there, or when its condition
    /// alone tells.
    ///
    /// A command survives the connection that sent it: the container itself must be another one, or
    /// started later, before the step's condition means anything.
    /// - Parameter before: the readings that the act rested on.
    func missingTrace(since before: Observed?, seeing now: Observed) -> String? {
        guard let trace, let target else { return nil }
        guard let was = before?.nodes[target.node]?.value else {
            return "the previous container of \(target) is unknown"
        }
        let server = now.server(target.node)
        if let reason = server.reason { return reason }
        guard let old = was.container(target.service),
            let same = server.value?.containers.first(where: { $0.id == old.id })
        else { return nil }
        if trace == .restarted, let first = old.startedAt, let second = same.startedAt,
            second > first
        {
            return nil
        }
        return
            "the container of \(target) is unchanged; the command may still be running on the server"
    }
}
