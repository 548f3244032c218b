extension Draft {
    /// Whoever is refused by a new leader that is full is thrown out, with all who wait for the same pool.
    func comparePoolerWithNextLeaders() {
        guard let pooler = situation.desired.pooler else { return }
        let most = pooler.totalConnections(in: situation.desired)
        for step in steps {
            guard case .patroni(.switchover(_, let successor)) = step.action,
                !restarted.contains(successor),
                let waiting = situation.pendingParameters(of: successor)["max_connections"],
                let allowed = Int(waiting.old), most > allowed - Pooler.spare
            else { continue }
            advise(
                code: .poolerExceedsMaxConnections,
                "\(successor) allows only \(allowed) connections until it restarts, but"
                    + " PgBouncer may open \(most). Clients may be refused once \(successor) is the"
                    + " leader. To avoid this, first run matriarch restart \(successor)")
        }
    }
}
