extension Look {
    /// What the cluster promises to whoever relies on it, by what was seen.
    package func promises() -> [Promise] {
        var promises =
            [reachableServers, oneLeader] + (topology.desired.followsOnlyArchive ? [] : [writable])
        // A cluster that is declared for one server promises no more.
        let hasReplicas = topology.desired.postgres.replicas > 0
        promises += [
            hasReplicas ? replication : nil, synchronousCommit, hasReplicas ? failover : nil,
        ]
        .compactMap(\.self)
        if !topology.desired.isSingleNode, !topology.desired.hasClosedEtcd {
            promises.append(votes())
        }
        promises += zoneChecks + [failoverLoss, fenceCheck, distanceCheck].compactMap(\.self)
        promises += topology.desired.components.all.flatMap { $0.promises(self) }
        promises += topology.desired.services.filter { !$0.nodes.isEmpty }.map(works) + [declared()]
        return promises + resourceChecks
            + [privilegeCheck, passwordCheck, fixes, certificates, singleServerCheck, budgetCheck]
            .compactMap(
                \.self)
    }

    /// Those that have to be tried on a server, by their names.
    package func trials() -> [Trial: Question<Promise>] {
        let all =
            [dnsTrials, largePacketTrials, rowSecurityTrials, apiTrials, fenceTrials]
            + topology.desired.components.all.map { $0.trials(self) }
        return all.joined().reduce(into: [:]) { trials, trial in
            let missing = (trial.key.servers + [trial.value.node]).first(where: unseen.contains)
            trials[trial.key] =
                missing.map { .impossible("\($0) could not be checked") } ?? trial.value
        }
    }

    /// Holds where nothing of these kinds needs somebody.
    /// - Parameters:
    ///   - level: from which on it is broken.
    ///   - objects: those that it is about; `nil`: whatever there is.
    ///   - measured: for people, or why it is not known.
    func promise(
        code: ProblemCode,
        _ name: String, without kinds: Set<Concern.Kind>, from level: Concern.Level = .critical,
        about objects: Set<Concern.Object>? = nil, _ measured: Reading<String>
    ) -> Promise {
        let found = plan.verdict(in: topology).causes.filter {
            kinds.contains($0.kind) && objects?.contains($0.object) != false
        }
        let isBroken = found.contains { $0.level >= level }
        let verdict: Promise.Verdict =
            isBroken ? .broken : measured.value == nil ? .unknown : .holds
        let texts = found.map { (isBroken ? "" : "warning: ") + $0.text }
        let gap = verdict == .unknown ? [measured.reason ?? ""] : []
        var promise = Promise(
            code: code, name, verdict,
            found.isEmpty && gap.isEmpty
                ? measured.value ?? "" : (gap + texts).joined(separator: "; "),
            remedy: found.lazy.compactMap(\.remedy).first)
        promise.concern = isBroken ? found.first : nil
        return promise
    }

    private var reachableServers: Promise {
        let reasons = unseen.compactMap { observed.server($0).reason }
        return Promise(
            code: .checkServers, "every server is reachable", reasons.isEmpty ? .holds : .broken,
            reasons.isEmpty
                ? plural(topology.desired.nodes.count, "server") : reasons.joined(separator: "; "),
            remedy: "bring \(unseen.map(\.rawValue).abridged) back, or repair the SSH access")
    }

    // MARK: - Members

    /// The leader may be where nobody could look.
    private var whyNobodyLeads: String {
        guard health.leaders.isEmpty, let first = unseen.first else {
            return health.unsettled ?? "there is no leader"
        }
        return "no reachable member is the leader, and \(first) could not be checked"
    }

    private var oneLeader: Promise {
        let name = "all members agree on one leader"
        guard let leader = health.leader, health.unsettled == nil else {
            return Promise(
                code: .checkSingleLeader, name,
                health.leaders.count > 1 || unseen.isEmpty && !mayHideLeader ? .broken : .unknown,
                whyNobodyLeads, remedy: "see matriarch status")
        }
        let others = observed.views.compactMapValues(\.value).filter { $1.leaders != [leader] }
        guard others.isEmpty else {
            return Promise(
                code: .checkSingleLeader, name, .broken,
                "\(others.keys.sorted()[0]) does not report \(leader) as the leader",
                remedy: "that member may be cut off from etcd; check its log with matriarch logs")
        }
        let witnesses = observed.views.values.count { $0.value != nil }
        return Promise(
            code: .checkSingleLeader, name, witnesses == 0 ? .unknown : .holds,
            "\(leader), confirmed by \(plural(witnesses, "member"))")
    }

    private var writable: Promise {
        let check = promise(
            code: .checkWritable, "clients can write", without: [.cluster],
            health.leader == nil
                ? .unreachable(whyNobodyLeads)
                : health.primary == nil
                    ? sitePair?.other.writer.map { .known("through \($0.node)") }
                        ?? .unreachable("no primary is known")
                    : stalledCommits.map { .unreachable($0) }
                        ?? leaderStatistics.map { _ in "no failure seen; --write tries a write" })
        let catalog = topology.desired.postgres.catalog
        let readOnly = health.leading?.activity?.overrides?.first { override in
            guard override.name == "default_transaction_read_only", override.has("on"),
                !override.isDeclared(in: topology.desired), let role = override.role
            else { return false }
            return catalog.databases.values.contains { $0.owner == role }
                || catalog.roles[role]?.groups.contains {
                    Catalog.Right.writes.database(of: $0) != nil
                } == true
        }
        guard check.verdict != .broken, let readOnly, let leader = health.leader else {
            return check
        }
        return Promise(
            code: check.code, check.name, .broken, readOnly.text,
            remedy: readOnly.resetCommand(on: leader))
    }

    /// Commits wait until Patroni has replaced a synchronous standby that stopped answering.
    private var stalledCommits: String? {
        let standbys = (health.leading?.answer?.replication ?? [:]).filter {
            $1.syncState == "sync"
        }
        return topology.members.map(\.name).first {
            standbys[$0.rawValue] != nil && health[$0].answer == nil
        }
        .map { "commits wait for \($0), which does not respond" }
    }

    private var replication: Promise {
        let others = topology.members.map(\.name).filter { $0 != health.leader }
        let lags = others.map { "\($0) \(lag(of: $0)) behind" }
        let promise = promise(
            code: .checkReplication, "every replica is streaming",
            without: [.replica, .maintenance], from: .warning,
            others.isEmpty
                ? .unreachable("no replica is known") : .known(lags.joined(separator: ", ")))
        let maxLag = topology.desired.rollout.maxLag
        let paused = others.filter { health[$0].answer?.isReplayPaused == true && !mayNotLead($0) }
        let late = others.compactMap { name in
            health[name].complaint(maxLag: maxLag)
                ?? (paused.contains(name) ? "the WAL replay of \(name) is paused" : nil)
        }
        // A busy replica often exceeds the limit for rollouts for a moment.
        let limit = max(maxLag, observed.maximumLagOnFailover)
        let isFarBehind = others.contains {
            guard case .streams(.known(let lag), _) = health[$0].state else { return false }
            return lag > limit && !mayNotLead($0)
        }
        guard promise.verdict == .holds, !late.isEmpty else { return promise }
        return Promise(
            code: .checkReplication, promise.name, unseen.isEmpty ? .broken : .unknown,
            late.joined(separator: "; "),
            remedy: paused.isEmpty
                ? "find the cause in the logs: matriarch logs postgres --errors"
                : "to resume replay, see: matriarch explain \(ProblemCode.replayPaused)"
        ).operational(if: isFarBehind || !paused.isEmpty)
    }

    /// `nil` unless the configuration requires a standby for every commit.
    private var synchronousCommit: Promise? {
        let live = observed.configuration?.value
        guard let setting = StrictMode.setting(in: live ?? topology.desired.postgres.configuration)
        else { return nil }
        let name = "a replica confirms commits"
        if let text = health.foreignConfirmation ?? health.unconfirmedCommits(in: topology.desired)
        {
            return Promise(
                code: .checkSynchronousCommit, name, .broken, text,
                remedy: "see matriarch \(health.foreignConfirmation == nil ? "plan" : "status")")
        }
        let exempt = topology.desired.postgres.catalog.asynchronousOwners
        let text = setting + (exempt.isEmpty ? "" : ", except for \(exempt.abridged), as declared")
        return promise(
            code: .checkSynchronousCommit, name, without: [.cluster],
            live == nil
                ? .unreachable("Patroni's configuration could not be read")
                : leaderStatistics.map { _ in text })
    }

    /// Patroni's conditions for a promotion are in `Successors`. An election also needs etcd's quorum.
    private var failover: Promise {
        let (name, successors) = ("a replica is ready for failover", successors)
        let check = promise(
            code: .checkFailover, name, without: [.successor, .pause],
            health.leader == nil
                ? .unreachable(whyNobodyLeads)
                : observed.configuration?.value == nil
                    ? .unreachable("Patroni's configuration could not be read")
                    : successors.ready.first.map { .known("\($0), \(lag(of: $0)) behind") }
                        ?? .unreachable("no candidate is known"))
        guard check.verdict != .broken, let leader = health.leading else { return check }
        let others = topology.members.map(\.name).filter { $0 != leader.name }
        if others.allSatisfy(mayNotLead) {
            return Promise(
                code: .checkFailover, name, .broken,
                "no replica can be promoted" + successors.whoMayNotLead,
                remedy: "remove the tag from at least one replica"
            ).operational(if: false)
        }
        if check.verdict == .unknown, unseen.isEmpty, observed.configuration?.value != nil {
            return Promise(
                code: .checkFailover, name, .broken,
                others.compactMap { name in
                    successors.whyItCannotTakeOver(name).map { "\(name): \($0)" }
                }
                .joined(separator: "; "), remedy: check.remedy ?? "see matriarch status")
        }
        guard health.isFailsafeActive || leader.silence != nil else { return check }
        return Promise(
            code: .checkFailover, name, .broken,
            "Patroni cannot reach etcd, so it cannot elect a leader",
            remedy: "see matriarch status")
    }

    /// The promise about a failover's loss means nothing while no failover can happen.
    private var failoverLoss: Promise? {
        guard let check = failoverLossCheck, check.verdict == .holds, failover.verdict == .broken
        else { return failoverLossCheck }
        var moot = Promise(code: check.code, check.name, .unknown, "no failover is possible now")
        moot.isConsequence = true
        return moot
    }

    private func lag(of member: MemberName) -> String {
        if case .streams(.known(let lag), _) = health[member].state { lag.rounded } else { "?" }
    }

    // MARK: - The others

    private func votes() -> Promise {
        let votes = ClusterStatus.Votes(observed)
        // Several on one server go together.
        let together = Dictionary(grouping: topology.desired.etcd.members, by: \.node)
        let most = together.values.map(\.count).max() ?? 1
        let isSafe = votes.healthy - most >= votes.quorum
        let missing = promise(
            code: .checkEtcdRedundancy, "", without: [.etcd, .maintenance], from: .warning,
            .known(""))
        return Promise(
            code: .checkEtcdRedundancy, "etcd survives the loss of a server",
            votes.all == 0 ? .unknown : isSafe ? .holds : .broken,
            votes.words + (most > 1 ? ", \(most) on one server" : ""),
            remedy: votes.all < 3 || most > 1
                ? "declare three etcd members, each on a separate server" : missing.remedy
        ).operational(if: votes.healthy < votes.all)
    }

    private func works(_ service: Service) -> Promise {
        let places = service.nodes.map { ContainerAddress(service.name, on: $0) }
        let missing = places.first { observed.container($0) == nil }
        let states = places.compactMap { place in
            observed.container(place).map {
                "\($0.health?.rawValue ?? $0.state.rawValue) on \(place.node)"
            }
        }
        if let missing, !unseen.contains(missing.node) {
            return Promise(
                code: .checkService, "\(service.name) works", .broken,
                "it has no container on \(missing.node)", remedy: "matriarch apply"
            ).operational(if: plan.concerns.contains { $0.object == .container(missing) })
        }
        return promise(
            code: .checkService, "\(service.name) works", without: [.part],
            about: Set(places.map { .container($0) }),
            missing.map { .unreachable("\($0.node) could not be checked") }
                ?? .known(states.joined(separator: ", ")))
    }

    private func declared() -> Promise {
        let name = "everything matches the manifest (secrets are not compared)"
        if let first = unseen.first {
            return Promise(code: .checkDrift, name, .unknown, "\(first) could not be checked")
        }
        let count =
            plan.steps.count + plan.blockers.count + plan.notInForce.count
            + plan.notes.count { $0.code == .changePostponed }
        if count == 0, !plan.notCompared.isEmpty {
            return Promise(
                code: .checkDrift, name, .unknown,
                "not compared: \(plan.notCompared.map(\.object).abridged)", remedy: "matriarch plan"
            )
        }
        return Promise(
            code: .checkDrift, name, count == 0 ? .holds : .broken,
            count == 0 ? "nothing to do" : plural(count, "pending change"),
            remedy: "matriarch plan")
    }

    private var fixes: Promise {
        let (age, postgres) = (PostgresAge(observed), topology.desired.postgres)
        let check = promise(
            code: .checkPostgresSupported, "the PostgreSQL version is supported",
            without: [.version], from: .warning,
            age.map { .known($0.advice(for: postgres)) }
                ?? .unreachable("no member reported its version"))
        guard check.verdict != .broken, !postgres.declinesUpdates, let age,
            age.releasesBehind > PostgresAge.toleratedReleases
        else { return check }
        return Promise(
            code: check.code, check.name, .broken, age.words,
            remedy:
                "\(age.remedy(for: postgres)), or decline with postgres.updates: \(Safeguard.declined)"
        )
    }

    /// Those that people gave to members; `nil`: none has one.
    private var certificates: Promise? {
        guard topology.desired.tls == nil else { return nil }
        var (ends, silent): (Set<String>, [String]) = ([], [])
        for (member, reading) in (observed.activity ?? [:]).sorted(by: { $0.key < $1.key }) {
            guard let activity = reading.value, activity.isKnown else {
                silent.append("\(member) could not be queried")
                continue
            }
            guard let certificate = activity.certificate else { continue }
            if let end = certificate.end {
                ends.insert("until \(end)")
            } else {
                silent.append("the certificate of \(member) could not be read")
            }
        }
        guard !ends.isEmpty || !silent.isEmpty else { return nil }
        return promise(
            code: .checkMemberCertificates, "certificates are valid for at least 30 days",
            without: [.certificate], from: .warning,
            silent.isEmpty
                ? .known(ends.sorted().joined(separator: ", "))
                : .unreachable(silent.joined(separator: "; ")))
    }
}
