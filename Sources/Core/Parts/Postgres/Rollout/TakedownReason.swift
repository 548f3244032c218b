/// Why a Postgres member may go down. Its guards and its cost to users follow from that, so no step
/// that takes one down can be planned without them.
enum TakedownReason {
    /// Every other member streams.
    case othersStream
    /// It leads, and another takes the lead: with `isOptional` only if that is possible by then. One of
    /// `alternatives` takes it if that member is the synchronous standby.
    case handsOver(to: MemberName, isOptional: Bool, alternatives: [MemberName])
    /// It leads, and Postgres restarts in its place.
    case leads
    /// It is no healthy copy, and stays none until the step acts.
    case isBroken
    /// It is no healthy copy, or else every other one is.
    case isBrokenOrOthersStream
    /// Nobody leads, and it is not the one that could.
    case nobodyLeads
    /// Its Patroni has lost etcd, and does not go back by itself.
    case isOutOfTouch
    /// It holds the leader lock and serves nobody, and the operator has asked for another leader.
    case servesNobody(acceptsLoss: Bool)
    /// It is the only member.
    case isAlone
    /// Its server is to be switched off, and every member on the others streams.
    case serverRests(NodeName)
    /// The whole cluster is stopped, as a person asked for: with one leader, or with none.
    case allStops(isLed: Bool)
    /// The cluster is being made: nobody is connected yet.
    case isNew
    /// An earlier step has stopped it, and has set its data aside.
    case isStopped

    func guards(_ name: MemberName, _ maxLag: ByteCount) -> [Guard] {
        switch self {
        case .othersStream:
            [.clusterSettled, .notLeading(name), .othersStreaming(besides: name, maxLag: maxLag)]
        case .handsOver(let successor, let isOptional, let alternatives):
            [
                .switchoverPossible(
                    from: name, to: successor, maxLag: maxLag, isOptional: isOptional,
                    alternatives: alternatives),
                .othersStreaming(besides: name, maxLag: maxLag),
            ]
        case .leads: [.clusterSettled, .othersStreaming(besides: name, maxLag: maxLag)]
        case .isBroken: [.notLeading(name), .clusterSettled, .stillBroken(name)]
        case .isBrokenOrOthersStream:
            [
                .notLeading(name), .clusterSettled,
                .brokenOrOthersStreaming(name, maxLag: maxLag),
            ]
        case .nobodyLeads: [.canBeSpared(name, maxLag: maxLag)]
        case .isOutOfTouch:
            [.outOfTouch(name), .brokenOrOthersStreaming(name, maxLag: maxLag)]
        case .servesNobody(let acceptsLoss): [.leaderReplaceable(name, acceptsLoss: acceptsLoss)]
        case .serverRests(let node):
            [
                .clusterSettled, .notLeading(name),
                .othersElsewhereStreaming(node, maxLag: maxLag),
            ]
        case .allStops(let isLed): isLed ? [.clusterSettled] : []
        case .isAlone, .isNew: [.clusterSettled]
        case .isStopped: []
        }
    }

    /// Whether a recovery, clone or backup in the member's container has to finish first.
    var waitsForWork: Bool { if case .servesNobody = self { false } else { true } }

    var cost: Disruption {
        switch self {
        case .othersStream, .isBroken, .isBrokenOrOthersStream, .nobodyLeads, .isOutOfTouch,
            .serverRests:
            .replicaRestart
        case .handsOver, .leads: .writePause
        case .isAlone, .allStops, .servesNobody: .outage
        case .isNew, .isStopped: .none
        }
    }
}
