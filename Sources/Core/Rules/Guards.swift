extension Rules {
    func check(_ rule: Guard) -> Verdict {
        if rule.isTakenAway { return .holds }
        for case .node(let name) in Self.needs(rule) {
            if let reason = Self.sharesServer(name, observed) { return .refused(reason) }
        }
        return switch rule {
        case .clusterSettled: settled
        case .settledOrDown: settledOrDown
        case .notLeading(let member): notLeading(member)
        // It was healthy as it was planned.
        case .othersStreaming(let member, _)
        where health[member].mayRewind:
            .wait("\(member) is stopped, and may recover by itself")
        case .othersStreaming(let member, let maxLag):
            unlessItRecovers(member) { othersStreaming(besides: [member], maxLag: maxLag) }
        case .othersElsewhereStreaming(let node, let maxLag):
            othersStreaming(
                besides: Set(topology.members.filter { $0.node == node }.map(\.name)),
                maxLag: maxLag)
        // Seconds after its leader moved every replica looks broken, and may be the only copy besides.
        case .brokenOrOthersStreaming(let member, let maxLag):
            unlessItRecovers(member) {
                health[member].isBroken
                    ? .holds : othersStreaming(besides: [member], maxLag: maxLag)
            }
        case .stillBroken(let member): stillBroken(member)
        case .switchoverPossible(let from, let to, let maxLag, let isOptional, let alternatives):
            switchoverPossible(
                from: from, to: health.successor(planned: to, alternatives: alternatives),
                maxLag: maxLag, isOptional: isOptional)
        case .etcdHealthy(let besides): Self.etcdHealthy(besides: Set(besides), observed)
        case .etcdForgot(let name): Self.etcdForgot(name, observed)
        case .etcdLosesNothing(let name): Self.etcdLosesNothing(name, observed)
        case .nothingBootstrapped: nothingBootstrapped
        case .canBeSpared(let member, let maxLag): canBeSpared(member, maxLag: maxLag)
        case .outOfTouch(let member): outOfTouch(member)
        case .leaderReplaceable(let member, let acceptsLoss):
            leaderReplaceable(member, acceptsLoss: acceptsLoss)
        case .restartPending(let member): restartPending(member)
        case .containerIs(let address, let id): containerIs(address, id)
        case .nothingUnderWay(let address): nothingUnderWay(address)
        case .containerDown(let address): Self.containerDown(address, observed)
        case .containerMissing(let address): containerMissing(address)
        case .healthyCopy(let besides):
            // S6: the leader, or a replica that streams.
            health.members.values.contains { $0.name != besides && $0.isHealthy }
                ? .holds : .wait("no other healthy member is known")
        case .canCopyLeader(let member): canCopyLeader(member)
        case .keepsData(let address, let next, let acceptsLoss):
            keepsData(address, next: next, acceptsLoss: acceptsLoss)
        case .losesOnly(let leader, let known): losesOnly(known, on: leader)
        case .keepsNewestData(let member, let others, let readings):
            keepsNewestData(member, beside: others, comparing: readings)
        }
    }

    /// What has to be fresh before `check` means anything.
    package static func needs(_ rule: Guard) -> Set<ReadingNeed> {
        switch rule {
        case .clusterSettled, .settledOrDown, .notLeading, .othersStreaming,
            .othersElsewhereStreaming, .healthyCopy, .stillBroken, .brokenOrOthersStreaming,
            .outOfTouch, .nothingBootstrapped:
            [.patroni]
        case .canBeSpared(let member, _): [.patroni, .vitalsOf(member)]
        case .leaderReplaceable(let member, _):
            [.patroni, .configuration, .etcd, .vitalsOf(member)]
        // Whether the leader's archive fails, too.
        case .canCopyLeader(let member): [.patroni, .vitals, .leaderAccess(member)]
        case .restartPending, .switchoverPossible: [.patroni, .configuration]
        case .etcdHealthy, .etcdForgot, .etcdLosesNothing: [.etcd]
        case .containerIs(let address, _), .containerMissing(let address): [.node(address.node)]
        case .nothingUnderWay(let address):
            [.node(address.node), .vitalsOf(MemberName(address.service.rawValue))]
        case .keepsData(let address, let next, _):
            Set([.node(address.node), .dataPlaces(address)] + (next == nil ? [] : [.patroni]))
        case .losesOnly(let leader, _): [.patroni, .configuration, .activityOf(leader)]
        case .keepsNewestData(_, _, let readings): readings.union([.patroni])
        case .containerDown(let address): [.node(address.node), .etcd]
        }
    }

    /// S9. A pause or a second leader is a person's business; a leader that is being elected, or
    /// etcd that was not reached lately, can pass. So can failsafe mode: it ends a turn of Patroni after
    /// etcd is back.
    var settled: Verdict {
        guard let trouble = health.unsettled else { return .holds }
        if health.leaders.count > 1 || health.isPaused { return .refused(trouble) }
        // A leader that recovers from a crash.
        return health.leader.map { health[$0].isComing } == true
            ? .underWay(trouble) : .wait(trouble)
    }

    /// What a member does by itself comes before what would be done to it.
    private func unlessItRecovers(_ member: MemberName, _ verdict: () -> Verdict) -> Verdict {
        switch health[member].recovery {
        case .seen(let words, let attempt):
            return .underWay("\(member) \(words)", attempt: attempt)
        case .told(let words): return .wait("\(member) \(words)")
        case .none: return verdict()
        case .possible(let time, let alone):
            let verdict = verdict()
            guard verdict == .holds else { return verdict }
            let others = othersStreaming(besides: [member], maxLag: maxLag)
            let most = max(.seconds(15), topology.desired.rollout.stepTimeout / 2)
            // While commits wait for a standby, extra time for the last replica only prolongs the outage.
            let isPressing = others == .holds || health.whyWritesWait != nil
            return .mustLast(
                "\(member) may recover by itself", after: min(isPressing ? time : alone, most))
        }
    }

    /// A repair is for whoever needs it at its own moment too.
    private func stillBroken(_ name: MemberName) -> Verdict {
        let member = health[name]
        if let place = topology.member(name)?.node,
            member.hasStarted(within: Member.grace, on: place)
        {
            return .wait("\(name) has just been started")
        }
        if member.mayLeaveArchive {
            return .wait("\(name) is replaying WAL from the archive")
        }
        let verdict = unlessItRecovers(name) {
            member.isBroken ? .holds : .unneeded("\(name) is healthy again", patience: .zero)
        }
        // A replica is cut off for seconds whenever its leader restarts or moves.
        return verdict == .holds
            ? .mustLast("\(name) may recover by itself", after: .seconds(15)) : verdict
    }

    /// S2: by its own answer, and by every view that answered.
    private func notLeading(_ member: MemberName) -> Verdict {
        if health.leaders.contains(member) { return .refused("\(member) is the leader") }
        guard let leader = health.leader else {
            return .wait("the leader is unknown and may be \(member)")
        }
        // A view that still names the member can be stale; the leader's own view is not.
        guard let view = observed.views[leader]?.value else {
            return .wait("\(leader)'s view of the cluster could not be read")
        }
        return view.leaders.contains(member)
            ? .wait("\(leader) still lists \(member) as the leader") : .holds
    }

    /// S1. A member that was declared, or that Patroni lists, counts; silence is not health (S4).
    func othersStreaming(besides members: Set<MemberName>, maxLag: ByteCount) -> Verdict {
        var waits = members.sorted().filter { health[$0].answer?.isReplayPaused == true }
            .map { "WAL replay is paused on \($0)" }
        // A clone or a rewind may take hours: it ends by itself, and the member streams.
        var isComing = waits.isEmpty
        let counted = Set(topology.members.map(\.name)).intersection(observed.members.keys)
        for other in counted.union(health.listed).subtracting(members).sorted() {
            guard let complaint = health[other].complaint(maxLag: maxLag) else { continue }
            waits.append(complaint)
            isComing = isComing && health[other].isComing
        }
        let why = waits.joined(separator: "; ")
        return waits.isEmpty
            ? .holds : isComing ? .underWay(why, attempt: observed.copy?.began) : .wait(why)
    }

    /// S3: Patroni's own pre-check tests neither lag nor streaming, so we do.
    private func switchoverPossible(
        from: MemberName, to: MemberName, maxLag: ByteCount, isOptional: Bool
    ) -> Verdict {
        guard settled == .holds else { return settled }
        // It moved there by itself: asking again could only move it away.
        if health.leader == to { return .unneeded("\(to) is already the leader", patience: .zero) }
        guard health.leader == from else {
            return .refused("the leader is \(health.leader?.rawValue ?? "unknown"), not \(from)")
        }
        if let complaint = health[to].complaint(maxLag: maxLag) {
            return health[to].isComing ? .underWay(complaint) : .wait(complaint)
        }
        if Self.mayNotLead(observed, to) {
            return .refused("the tags of \(to) prevent it from becoming the leader")
        }
        if health[to].answer?.lacksWatchdog == true {
            return .refused("\(to) requires a watchdog device that it cannot use")
        }
        let standbys = Self.synchronousStandbys(observed.configuration?.value)
        if standbys > 0, case .streams(_, false) = health[to].state {
            let reason = "\(to) is not \(standbys == 1 ? "the" : "a") synchronous standby yet"
            return isOptional
                ? .unneeded(reason, patience: turns(3) + .seconds(5)) : .wait(reason)
        }
        return .holds
    }

    private var nothingBootstrapped: Verdict {
        if let (name, reading) = observed.nodes.first(where: { $0.value.value == nil }) {
            return .refused("\(name) could not be checked: \(reading.reason ?? "no answer")")
        }
        if let leader = health.leaders.first { return .refused("\(leader) is already the leader") }
        if let member = health.listed.sorted().first {
            return .refused("Patroni already lists \(member)")
        }
        return .holds
    }

    /// Patroni tells it in the next turn of its loop, and not at all when the value that is running
    /// is the new one already. The only member took the new values itself, and wakes for them at once.
    private func restartPending(_ member: MemberName) -> Verdict {
        guard let answer = health[member].answer else {
            return .wait("\(member) is not responding")
        }
        if answer.pendingRestart { return .holds }
        let isAlone = observed.members.count == 1
        return .unneeded(
            "Patroni does not report a pending restart for \(member) yet",
            patience: isAlone ? .seconds(10) : turns(3) + .seconds(5))
    }

    /// So many turns of Patroni's loop.
    private func turns(_ count: Int64) -> Duration { .seconds(count * observed.turn) }
}
