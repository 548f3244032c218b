/// What somebody has to see to among the members of Postgres.
extension Concerns {
    /// A plan makes them anew.
    func withoutContainer() {
        for name in situation.membersThatWere {
            tell(.replica, .critical, of: .member(name.service), "\(name) has no container")
        }
    }

    func members() {
        let members = situation.live.values.filter { !situation.unknownNodes.contains($0.node) }
        for member in members.sorted(by: { $0.name < $1.name }) {
            let name = member.name
            if let why = situation.container(of: name)?.whyItDoesNotRun {
                unsound(member, why)
                continue
            }
            // A leader that does not serve is an outage, and told as that.
            guard !health.isSound(name), name != health.leader else { continue }
            switch health[name].state {
            case .notStreaming(let reason, let state):
                // Without a leader there is nothing to stream from. That is told, or nobody could look.
                guard health.leader != nil || ![.running, .streaming].contains(state) else { break }
                let time = health[name].startsTooLong.map {
                    "has been starting for \(Duration.rounded(seconds: $0))"
                }
                unsound(
                    member, time.map { reason.replacing("is starting", with: $0) } ?? reason,
                    endsByItself: health[name].isComing)
            case .unreachable(let reason) where health[name].isStreamedTo:
                tell(
                    .replica, .warning, of: .member(name.service),
                    "\(name) streams, but its Patroni does not answer: ", quote: reason)
            case .unreachable(let reason): unsound(member, "does not answer: \(reason)")
            case .leads, .streams, .replays, .unseen: unsound(member, "does not answer")
            }
        }
    }

    /// - Parameter words: follow its name.
    private func unsound(_ member: LiveMember, _ words: String, endsByItself: Bool = false) {
        let name = member.name
        let isOnItsWay = health[name].isOnItsWay(on: member.node)
        let wayBack = isOnItsWay ? nil : health[name].wayBack
        let usual =
            situation.hasLostEtcdAlone(name)
            ? "check the network from \(member.node) to etcd, which works"
            : "see why: matriarch logs \(name) --errors"
        tell(
            .replica, isOnItsWay ? .warning : .critical, of: .member(name.service), "\(name) ",
            quote: words, remedy: isOnItsWay ? nil : wayBack ?? usual,
            comesBeforePlan: wayBack != nil, endsByItself: endsByItself)
    }

    /// Nobody reaches their server from here, and the leader does not have them either.
    func onSilentServers() {
        guard let view = health.leader.flatMap({ observed.views[$0]?.value }) else { return }
        for member in situation.topology.members
        where situation.unknownNodes.contains(member.node)
            && situation.inMaintenance[member.node] == nil
        {
            // It may be out of reach from here alone.
            let isThere = view.members.contains {
                ($0.name == member.name || isAt(member, $0)) && !$0.state.isDown
                    && $0.state != .startFailed
            }
            guard !isThere else { continue }
            tell(
                .replica, .critical, of: .member(member.name.service),
                "\(member.node) does not answer, and Patroni has lost \(member.name)")
        }
    }

    /// Patroni may know it by its container's hostname.
    private func isAt(_ member: PlacedMember, _ listed: ViewMember) -> Bool {
        listed.host == situation.desired.node(member.node)?.advertisedAddress
            && listed.port.flatMap(UInt16.init(exactly:)) == member.ports.postgres
    }

    /// They stream, and Patroni has lost etcd: it never goes back by itself to one that was made anew.
    func withoutEtcd() {
        guard let leader = health.leader, health[leader].silence == nil else { return }
        for member in situation.live.values.sorted(by: { $0.name < $1.name }) {
            guard health.isSound(member.name), let silence = health[member.name].silence else {
                continue
            }
            tell(
                .etcd, .warning, of: .member(member.name.service),
                "\(member.name) has not reached etcd for \(Duration.rounded(seconds: silence)), so it"
                    + " cannot take over, and every change waits",
                remedy:
                    "check the network from \(member.node) to etcd. If etcd was made anew, run on"
                    + " \(member.node): \(situation.desired.compose("restart", member.name))")
        }
    }

    /// A cluster of one member is declared so, as is one whose other members are never to lead.
    func successor() {
        guard let leader = health.leader, !health.isPaused else { return }
        let successors = situation.successors
        let others = situation.topology.members.filter {
            $0.name != leader && !Rules.mayNotLead(situation.topology.tags(of: $0.name))
        }
        guard !others.isEmpty, others.allSatisfy({ successors.whyItCannotTakeOver($0.name) != nil })
        else { return }
        if others.contains(where: { situation.unknownNodes.contains($0.node) }) {
            return tell(
                .successor, .warning, of: .member(leader.service),
                "nobody knows who could take over from \(leader), as \(situation.unseen)")
        }
        let gone = situation.membersThatWere
        let isOnItsWay = others.contains {
            situation.live[$0.name] == nil && !gone.contains($0.name)
                || !health.isSound($0.name) && health[$0.name].isOnItsWay(on: $0.node)
                || successors.lacksOnlySynchrony($0.name)
        }
        let reasons = others.map { other in
            if gone.contains(other.name) { return "\(other.name) has no container" }
            return situation.live[other.name] == nil
                ? "\(other.name) is not there yet"
                : "\(other.name): \(successors.whyItCannotTakeOver(other.name) ?? "")"
        }
        tell(
            .successor, isOnItsWay ? .warning : .critical, of: .member(leader.service),
            "if \(leader) fails now, no replica can take over (\(reasons.joined(separator: "; ")))",
            remedy: isOnItsWay ? nil : "repair or add a replica: matriarch plan shows how")
    }

    /// Each move ends all sessions. Planned ones are among them.
    func restlessLead() {
        // One alone takes the lead anew with each restart.
        guard situation.topology.members.count > 1, let moves = observed.recentMoves, moves >= 6
        else { return }
        tell(
            .lead, moves >= 24 ? .critical : .warning, of: cluster,
            "the lead has moved \(moves) times in the last 3 hours",
            remedy:
                "see what etcd said then: matriarch logs postgres etcd --grep leader --since 3h."
                + " The usual causes are a slow disk under etcd, the network, and too few processors"
        )
    }

    /// A plan would refuse to make it anew. `docker compose up` does not ask.
    func dataInContainers() {
        for member in situation.live.values.sorted(by: { $0.name < $1.name })
        where situation.container(of: member.name)?.hasDataInside(.postgres(member.name)) == true {
            tell(
                .data, .critical, of: .member(member.name.service),
                "the data of \(member.name) is in no volume: whoever makes its container anew deletes it",
                remedy:
                    "move it into a volume at \(DataPlace.memberData), one member after the other, the"
                    + " leader last. Until then type no docker compose up or down on \(member.node)"
            )
        }
    }

    func strangers() {
        for member in situation.leaving.compactMap({ situation.live[$0] }) {
            tell(
                .undeclared, .warning, of: .member(member.name.service),
                "\(member.name) is on \(member.node), and the manifest does not have it",
                remedy: "raise postgres.replicas to keep \(member.name); matriarch plan shows what"
                    + " removes it")
        }
    }
}
