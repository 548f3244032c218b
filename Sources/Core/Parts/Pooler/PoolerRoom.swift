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

    /// The pools follow a higher `max_connections` even if the leader's restart is postponed.
    func comparePooler(withRemaining leader: MemberName) {
        let parameters = situation.observed.configuration?.value?["postgresql"]?["parameters"]
        let inForce =
            situation.pendingParameters(of: leader)["max_connections"]?.old
            ?? parameters?["max_connections"]?.plainText
        guard notes.contains(where: { if case .leftForLater = $0 { true } else { false } }),
            let most = situation.desired.pooler?.totalConnections(in: situation.desired),
            let allowed = inForce.flatMap({ Int($0) }), most > allowed - Pooler.spare
        else { return }
        advise(
            code: .poolerExceedsMaxConnections,
            "\(leader) allows only \(allowed) connections until it restarts, but PgBouncer may open"
                + " \(most). Clients may be refused until you apply the postponed steps")
    }
}
