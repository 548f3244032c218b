/// Finds all that somebody has to see to, by what was seen. This is the one place that decides it.
package final class Concerns: Stage {
    let draft: Draft
    private var found: [Concern] = []
    var observed: Observed { situation.observed }
    var health: ClusterHealth { situation.health }
    var cluster: Concern.Object { .cluster(situation.desired.name) }

    init(draft: Draft) { self.draft = draft }

    /// Once the plan is made: what a step ends is told as that.
    func find() -> [Concern] {
        guard !situation.isFirstStart else {
            formerCluster()
            return found
        }
        outage()
        pause()
        withoutContainer()
        members()
        onSilentServers()
        withoutEtcd()
        successor()
        restlessLead()
        rewoundMembers()
        dataInContainers()
        strangers()
        insidePostgres()
        logins()
        unmetNeeds()
        etcd()
        HostFirewall(draft).tell(self)
        parts()
        for part in situation.desired.components.all { part.tell(self) }
        withoutBackups()
        disks()
        clocks()
        killed()
        age()
        maintenance()
        unseen()
        let repaired = Set<Concern.Object>(
            draft.steps.compactMap(repairedContainer).flatMap {
                [.container($0), .member($0.service)]
            })
        return RootCauses(draft).marking(
            found.map(withLastError).compactMap { $0.beside(repaired) })
    }

    /// - Parameters:
    ///   - quote: what servers say of it, which may have a secret in it. Follows the text as it is.
    ///   - remedy: the next thing to do; `nil`: a plan has it, or time.
    ///   - comesBeforePlan: what a plan does about it would not help.
    ///   - endsByItself: that is seen.
    func tell(
        code: ProblemCode,
        _ kind: Concern.Kind, _ level: Concern.Level, of object: Concern.Object, _ text: Sentence,
        quote: String = "", remedy: String? = nil, comesBeforePlan: Bool = false,
        endsByItself: Bool = false
    ) {
        var concern = Concern(code: code, kind, level, object, text, quote: quote, remedy: remedy)
        (concern.comesBeforePlan, concern.isSeenTo) = (comesBeforePlan, endsByItself)
        found.append(concern)
    }

    @_disfavoredOverload
    func tell(
        code: ProblemCode,
        _ kind: Concern.Kind, _ level: Concern.Level, of object: Concern.Object,
        _ text: some StringProtocol,
        quote: String = "", remedy: String? = nil, comesBeforePlan: Bool = false,
        endsByItself: Bool = false
    ) {
        tell(
            code: code, kind, level, of: object, Sentence(verbatim: text), quote: quote,
            remedy: remedy, comesBeforePlan: comesBeforePlan, endsByItself: endsByItself)
    }

    /// - Parameter reason: why it could not be looked at; `nil`: nobody did.
    func tell(unseen object: Concern.Object, _ reason: String?, remedy: String? = nil) {
        var concern = Concern(unseen: object, reason)
        (concern.remedy, concern.comesBeforePlan) = (remedy, remedy != nil)
        found.append(concern)
    }

    // MARK: - The cluster

    private func formerCluster() {
        let places = situation.placesOfFormerCluster.map(\.rawValue).joined(separator: ", ")
        guard !places.isEmpty else { return }
        tell(
            code: .clusterDataMissing, .cluster, .critical, of: cluster,
            "a cluster existed here, but all of its data is missing",
            remedy: "if a disk is not mounted on \(places), mount it and restart Docker there."
                + " Otherwise restore from the backups: matriarch restore --to latest --in-place")
    }

    private func pause() {
        if health.isPaused, health.leaders.count < 2, !situation.live.isEmpty {
            tell(
                code: .patroniPaused, .pause, .critical, of: cluster,
                "Patroni is paused, so automatic failover is disabled",
                remedy: "when the manual work is finished, resume Patroni: matriarch resume")
        } else if health.isFailsafeActive {
            tell(
                code: .failsafeActive, .etcd, .critical, of: cluster,
                "Patroni cannot reach etcd and is keeping the leader running in failsafe mode",
                remedy: Rules.etcdMembers(observed) == nil
                    ? "find out why etcd is not responding: matriarch logs etcd --errors"
                    : "to see what is blocking the repair, run: matriarch plan")
        }
    }

    private func age() {
        guard let age = PostgresAge(observed), age.isOver else { return }
        tell(
            code: .postgresEndOfLife, .version, .warning, of: cluster,
            "PostgreSQL no longer receives security fixes: the cluster runs \(age.words)",
            remedy: "upgrade to a newer major version (see docs/change/upgrades.md)")
    }

    // MARK: - Its parts

    private func parts() {
        for address in situation.addresses(where: { $0 == .component || $0 == .service }) {
            switch situation.standing(address) {
            case .absent where situation.wasMade(address) == true:
                tell(
                    code: .containerMissing, .part, .critical, of: .container(address),
                    "\(address) has no container")
            case .present(let container, _) where !container.isHealthy:
                let state =
                    container.state == .running
                    ? "is running but unhealthy" : container.state.phrase
                tell(
                    code: .containerUnhealthy, .part, .critical, of: .container(address),
                    "\(address) \(state)",
                    remedy: remedy(container, "\(address.service)@\(address.node)"))
            case .present: answer(of: address)
            case .absent, .unknown: break
            }
        }
        for part in situation.desired.components.all where !(part is any Component) {
            part.addresses(in: situation.desired).forEach(answer)
        }
    }

    /// What a part says of itself. One without a container may have had nothing to ask there.
    private func answer(of address: ContainerAddress) {
        guard let part = situation.desired.components.declared(address.service),
            part.question != nil
                || type(of: part).serverInspection(of: situation.desired.project) != nil,
            situation.node(address.node) != nil
        else { return }
        guard !isSomebodysOwn(address) else {
            return tell(
                code: .componentNotAdopted, .unasked, .warning, of: .container(address),
                "\(address) was created manually, so Matriarch cannot tell whether it works")
        }
        switch observed.answer(of: address) {
        case .notObserved where !(part is any Component): break
        case .known(let answer):
            // Without a leader it cannot work, and that is told already.
            guard health.leader != nil, let trouble = part.trouble(answer, on: address.node) else {
                return
            }
            tell(
                code: .componentFailing, .part, .critical, of: .container(address),
                "\(address) \(trouble)",
                remedy: (part as? any Component)?.isRefused(answer) == true
                    ? "check its log: matriarch logs \(address.service)@\(address.node) --errors."
                        + " After a timeout, check that \(address.node) can reach the leader"
                    : "check that \(address.node) can reach the members' ports")
        case let reading: tell(unseen: .container(address), reading.reason)
        }
    }

    /// Made by hand, and still to be replaced. Its configuration has other names than ours, and may have no
    /// statistics: what it answers tells nothing.
    func isSomebodysOwn(_ address: ContainerAddress) -> Bool {
        guard case .present(let container, let changes) = situation.standing(address) else {
            return false
        }
        return container.managedBy == nil && !changes.isEmpty
    }

    /// For one that does not work.
    func remedy(_ container: ObservedContainer?, _ name: String) -> String {
        container?.state == .paused
            ? "unpause the container: matriarch start"
            : "check the log: matriarch logs \(name) --errors"
    }

    // MARK: - Its servers

    /// Somebody may have forgotten it.
    private func maintenance() {
        for (node, since) in situation.inMaintenance.sorted(by: { $0.key < $1.key }) {
            tell(
                code: .serverInMaintenance, .maintenance, .warning, of: .server(node),
                "\(node) has been in maintenance since \(Moments.text(of: since)), so"
                    + " plans skip it",
                remedy: "when the maintenance is finished, run: \(Maintenance.end(on: node))")
        }
    }

    private func unseen() {
        for node in situation.unknownNodes where situation.inMaintenance[node] == nil {
            tell(
                unseen: .server(node), observed.nodes[node]?.reason,
                remedy: "\(observed.remedy(forUnseen: node)); most changes are blocked until then")
        }
        let settings = observed.configuration ?? .unreachable("no member was queried")
        if health.leader != nil, let reason = settings.reason {
            tell(unseen: .other("Patroni's configuration"), reason)
        }
    }

    /// Docker tells it of the time since the container started, and Postgres when it last ended all sessions.
    private func killed() {
        for (node, reading) in observed.nodes.sorted(by: { $0.key < $1.key }) {
            for container in reading.value?.containers ?? [] { killed(container, on: node) }
        }
    }

    private func killed(_ container: ObservedContainer, on node: NodeName) {
        let member = MemberName(container.service.rawValue)
        let isMember = situation.live[member]?.node == node
        let object =
            isMember
            ? Concern.Object.member(container.service)
            : .container(ContainerAddress(container.service, on: node))
        let age = isMember ? observed.activity?[member]?.value?.crashed : nil
        let ended = age.map { "all sessions were terminated \(Duration.rounded(seconds: $0)) ago" }
        let isFresh = age.map { $0 < 600 } ?? (container.state != .running)
        let level = isFresh ? Concern.Level.critical : .warning
        // Docker does not say when. Whoever is killed begins anew, and a week without that is enough.
        let uptime = container.uptime(by: observed.nodes[node]?.value?.clock)?.wholeSeconds
        let calm =
            isMember ? age ?? observed.activity?[member]?.value?.calm : uptime
        let isOver = container.state == .running && calm.map { $0 >= 7 * 86_400 } == true
        if container.isOutOfMemory == true, !isOver {
            let limit = container.memory.map { " (limit: \($0.rounded))" } ?? ""
            tell(
                code: .outOfMemory, .crash, level, of: object,
                "\(object) ran out of memory\(limit), and the kernel killed one of its processes"
                    + (ended.map { "; \($0)" } ?? ""),
                remedy: container.memory == nil
                    ? "see what is using the memory on \(node): matriarch status --detailed"
                    : "give \(container.service) more memory in the manifest (resources)"
                        + (isMember ? ", or lower shared_buffers and work_mem" : ""))
        } else if let ended, age.map({ $0 < 86_400 }) == true {
            let signal = observed.activity?[member]?.value?.crashSignal.map { " (\($0))" } ?? ""
            tell(
                code: .processCrashed, .crash, level, of: object,
                "a process of \(object) was killed or crashed\(signal), and \(ended)",
                remedy: "check the log: matriarch logs \(object) --errors")
        } else if container.state == .running, container.restartCount >= 5, let uptime, uptime < 600
        {
            // A look mostly finds it running.
            tell(
                code: .processCrashed, .crash, .warning, of: object,
                "\(object) has exited \(container.restartCount) times, most recently"
                    + " \(Duration.rounded(seconds: uptime)) ago, and was restarted by Docker",
                remedy: "check the log: matriarch logs \(container.service)@\(node) --errors")
        }
    }
}

extension Observed {
    /// How often the lead moved within the last three hours; `nil`: nobody said.
    var recentMoves: Int? {
        guard let terms = history?.value,
            let now = nodes.values.compactMap({ $0.value?.clock }).max()
        else { return nil }
        return terms.count {
            ($0.since.flatMap(Moments.seconds(of:))).map { now.distance(since: $0) < 3 * 3600 }
                ?? false
        }
    }
}

extension Look {
    /// As `Concerns` has found.
    func isSomebodysOwn(_ address: ContainerAddress) -> Bool {
        plan.concerns.contains { $0.kind == .unasked && $0.object == .container(address) }
    }
}
