/// Requests to Patroni's REST API.
extension Facts {
    func request(_ verb: Action.PatroniVerb) throws -> Effect {
        switch verb {
        case .switchover(let from, let to): try switchover(from, to)
        case .restart(let member), .restartNow(let member): try restartPostgres(member, verb)
        case .reinitialize(let member):
            try request(.post, member, "/reinitialize", .object([:]), verb, limit: .seconds(30))
        case .configure(let patch):
            try request(.patch, try whoTakesIt(), "/config", patch, verb, limit: .seconds(30))
        }
    }

    /// To the leader itself, which is who performs it.
    private func switchover(_ from: MemberName, _ to: MemberName) throws(MissingFact) -> Effect {
        let (leader, successor) = (observed.patroniName(of: from), observed.patroniName(of: to))
        let body = JSONValue.object([
            "leader": .string(leader.rawValue), "candidate": .string(successor.rawValue),
        ])
        // Patroni polls that long before it answers 503; a shorter wait would only lose its answer.
        let limit = SwitchoverWatch.patience(observed.configuration) + .seconds(15)
        return try request(
            .post, from, "/switchover", body, .switchover(from: leader, to: successor), limit: limit
        )
    }

    private func restartPostgres(
        _ member: MemberName, _ verb: Action.PatroniVerb
    ) throws(MissingFact) -> Effect {
        // Patroni looks at these in its turn: a request that was long on its way restarts no leader in
        // the place of a replica, and with `restart_pending` nobody whose parameters are in force by then.
        var fields: [String: JSONValue] = ["timeout": .int(patience.components.seconds)]
        // The key counts, whatever its value.
        if case .restart = verb { fields["restart_pending"] = .bool(true) }
        switch observed.members[member]?.value?.role {
        case .replica, .syncStandby, .quorumStandby: fields["role"] = .string("replica")
        case .leader, .standbyLeader, .undetermined, nil: break
        }
        return try request(
            .post, member, "/restart", .object(fields), verb, limit: patience + .seconds(10))
    }

    /// Where nobody leads, whoever answers.
    private func whoTakesIt() throws(MissingFact) -> MemberName {
        let answers = observed.members.compactMapValues(\.value)
        if observed.leaders.isEmpty, let any = answers.keys.min() { return any }
        return try leader()
    }

    private func request(
        _ method: WebRequest.Method, _ member: MemberName, _ path: String, _ body: JSONValue,
        _ call: Action.PatroniVerb, limit: Duration
    ) throws(MissingFact) -> Effect {
        let place = try seen(member)
        let request = WebRequest(
            method: method, address: try rest(of: member, at: place, path), body: body,
            login: place.container.patroniLogin)
        return .request(request, call, limit: limit)
    }

    private func rest(
        of member: MemberName, at place: Seen, _ path: String
    ) throws(MissingFact) -> WebAddress {
        let found = topology.desired.place(
            place.container.patroniPort, among: place.container.ports,
            inside: place.container.address, on: place.node)
        guard var address = found else {
            throw MissingFact("the container of \(member) has no address")
        }
        address.path = path
        address.identity = observed.nodes[place.node]?.value?.webIdentity(for: place.container)
        return address
    }
}

extension Facts {
    /// Patroni lists a member for a whole ttl after its last word. What nobody refreshes any more goes at
    /// once; without an etcd to ask, it goes by itself.
    func forget(_ name: MemberName) throws -> [Effect] {
        for member in topology.desired.etcd.members {
            let container = observed.nodes[member.node]?.value?.container(member.name.service)
            guard let container, container.state == .running else { continue }
            return [
                .command(
                    try .forget(name, of: topology.desired, through: container.id),
                    on: member.node)
            ]
        }
        return []
    }
}
