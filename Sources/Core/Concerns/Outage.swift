/// Why nobody can write. Judged here alone: first lines, alerts and exit codes go by it.
///
/// No list of causes is ever whole. So it asks first whether commits succeed, by all that tells it without a
/// write: a leader that serves, what its log says that it refused, and a way to it.
extension Concerns {
    func outage() {
        if health.leaders.count > 1 {
            // The end of a pause would let Patroni delete those of one.
            return tell(
                code: .splitBrain, .cluster, .critical, of: cluster,
                "\(health.unsettled ?? "there are several leaders"); each may have rows that"
                    + " the other lacks",
                remedy: "compare their data and choose which to keep: matriarch recover --dry-run")
        }
        if let name = health.unmanagedPrimaries.first, let node = situation.live[name]?.node {
            let all = (health.leaders + health.unmanagedPrimaries).sorted().map(\.rawValue)
            return tell(
                code: .splitBrain, .cluster, .critical, of: cluster,
                "\(all.joined(separator: " and ")) are both primaries, because the Patroni of \(name) is not"
                    + " responding; "
                    + (Rules.synchronousStandbys(observed.configuration?.value) > 0
                        ? "its clients read stale rows, and their commits hang"
                        : "each may have rows that the other lacks"),
                remedy:
                    "stop \(name) now: on \(node), run \(situation.desired.compose("kill", name))."
                    + " Then compare their data: matriarch recover --dry-run")
        }
        guard !awaitsSwitchOfSites() else { return }
        guard let leader = health.leader ?? health.stuckLeader else { return nobodyLeads() }
        guard !lacksRoom(leader) else { return }
        if health.stuckLeader == leader { return reportStuck(leader) }
        _ =
            (health.primary == nil
                ? lacksPrimary(leader) : refuses(leader) || lacksReplicas(leader))
            || lacksWayIn()
    }

    /// - Parameter remedy: `nil`: a plan has it, or time.
    /// - Returns: that it was told.
    @discardableResult
    func tellOutage(
        code: ProblemCode, _ reason: String, quote: String = "", remedy: String?
    ) -> Bool {
        // A commit that lacks its standby gets no error. It waits, and may still succeed.
        let effect = code == .synchronousStandbyMissing ? "blocked" : "failing"
        // The clients of a standby site write at the other site, whatever happens to its own members.
        let isOfStandby =
            situation.topology.isStandbySite
            && ![.standbyCluster, .siteSwitchPending, .noRouteToLeader].contains(code)
        let subject = isOfStandby ? "the standby site is down" : "writes are \(effect)"
        tell(
            code: code, .cluster, .critical, of: cluster, "\(subject) because \(reason)",
            quote: quote,
            remedy: remedy)
        return true
    }

    /// Whether there is no leader, and too many of etcd's containers are stopped for a quorum.
    var isDownForStoppedEtcd: Bool {
        let etcd = situation.desired.etcd.members
        return health.leaders.isEmpty && health.stuckLeader == nil
            && etcd.count { observed.container($0.address)?.state.isStopped == true } * 2
                >= max(etcd.count, 1)
    }

    /// The leader may be where nobody could look, or too busy to answer in time. Who answers knows when the lead
    /// is free, and HAProxy whether it reaches anybody who leads.
    private func nobodyLeads() {
        let etcd = situation.desired.etcd.members
        if isDownForStoppedEtcd {
            tellOutage(
                code: .etcdStopped, "etcd is stopped, and Patroni cannot elect a leader without it",
                remedy: etcd.contains {
                    situation.hasNewAddress($0.address, at: ContainerPort.etcdPeer)
                } ? nil : "start etcd: matriarch start")
            return
        }
        if UnfinishedWork.restore.isFound(in: situation.topology, observed) {
            tellOutage(
                code: .noLeader, "an in-place restore is unfinished",
                remedy:
                    "unless that restore is still running, repeat its command, or return to the previous"
                    + " data: matriarch restore --undo")
            return
        }
        if certificatesHideLeader() || lostQuorum() || lostAllData() { return }
        if let obstacle = situation.election.obstacle, case .tooFarBehind = obstacle {
            tellOutage(
                code: .replicasTooFarBehind, "there is no leader, and \(obstacle.text)",
                remedy:
                    "bring the old leader back if its data still exists. Otherwise, check how much data"
                    + " a promotion would lose: matriarch recover --dry-run")
            return
        }
        let isFree = observed.members.values.contains { $0.value?.isClusterUnlocked == true }
        let reached = waysIn.flatMap { way in
            way.nodes.compactMap { answer(of: way, on: $0).flatMap(type(of: way).leaders) }
        }.map { Set($0) }
        // S14: one server's word does not outweigh that of most others.
        let mayLead = reached.joined().filter { member in
            reached.count { $0.contains(member) } * 2 >= reached.count
        }
        guard !situation.unknownNodes.isEmpty else {
            let silent = situation.live.keys.filter { health[$0].isSilent }
            if !isFree, mayLead.contains(where: silent.contains) { return }
            // What does not run has a step.
            let isUp = situation.topology.members.allSatisfy {
                situation.container(of: $0.name)?.state == .running
            }
            return reportNoLeader(health.unsettled ?? "there is no leader", hasPlan: !isUp)
        }
        guard isFree || !reached.isEmpty && mayLead.isEmpty else { return }
        reportNoLeader("\(situation.unseen), and no other member is the leader")
    }

    /// Whether etcd still has the cluster, but every member's data directory is empty. Patroni then waits for ever.
    private func lostAllData() -> Bool {
        let answers = situation.topology.members.map { health[$0.name].answer }
        guard observed.configuration?.value != nil, !answers.isEmpty,
            answers.allSatisfy({ $0?.lacksData == true && $0?.state == .stopped })
        else { return false }
        return tellOutage(
            code: .clusterDataMissing, "no member has any data",
            remedy: "if a disk is not mounted, mount it and restart Docker. Otherwise "
                + (situation.desired.hasBackups
                    ? "restore from the backups: matriarch restore --to latest --in-place"
                    : "restore the data directory of one member from your own backup"))
    }

    /// Whether etcd's remaining members answer, but are too few because the others' servers are gone.
    private func lostQuorum() -> Bool {
        let answers = observed.etcd.values.compactMap(\.value)
        let voters = Set(answers.flatMap(\.members).filter { !$0.isLearner }.map(\.label))
        let lost = voters.filter { name in
            observed.etcd[name]?.value == nil
                && situation.topology.node(of: name).map(situation.unknownNodes.contains) != false
        }
        guard !situation.desired.etcd.isOfOthers, !lost.isEmpty, lost.count * 2 >= voters.count,
            !answers.contains(where: \.isHealthy)
        else { return false }
        let servers = Set(lost.compactMap(situation.topology.node(of:))).sorted().map(\.rawValue)
        let recover = "see what would be lost: matriarch recover --dry-run"
        return tellOutage(
            code: .etcdQuorumLost,
            "etcd has no quorum without \(lost.sorted().map(\.rawValue).joined(separator: " and "))",
            remedy: servers.isEmpty
                ? "keep the removed servers switched off, and \(recover)"
                : "bring \(servers.joined(separator: " or ")) back. If that is impossible, remove the lost"
                    + " servers from the manifest (docs/repair/replace-server.md), and \(recover)")
    }

    // MARK: - The way to it

    private var waysIn: [any Component] {
        situation.desired.components.withContainers.filter { type(of: $0).isWayIn }
    }

    /// Whether clients get to a leader there; `nil`: it does not say.
    private func leads(_ way: any Component, on node: NodeName) -> Bool? {
        answer(of: way, on: node).map { way.trouble($0, on: node) == nil }
    }

    private func answer(of way: any Component, on node: NodeName) -> JSONValue? {
        isSomebodysOwn(ContainerAddress(way.service, on: node))
            ? nil : observed.components[way.service]?[node]?.value
    }

    private func lacksWayIn() -> Bool {
        let lost = waysIn.first { way in
            !way.nodes.isEmpty
                && way.addresses.allSatisfy { isGone(way, $0) || leads(way, on: $0.node) == false }
        }
        guard let lost else { return false }
        if reportsLostPrimarySite() { return true }
        let refusal = lost.nodes.lazy.compactMap { node in
            self.answer(of: lost, on: node).flatMap {
                lost.isRefused($0) ? lost.trouble($0, on: node) : nil
            }
        }.first
        let reason = refusal?.split(separator: ": ").last.map { ": " + $0.drop { $0 == " " } }
        return tellOutage(
            code: .noRouteToLeader,
            "no \(type(of: lost).title) \(refusal == nil ? "can reach the leader" : "accepts logins")",
            quote: reason ?? "", remedy: "check the log: matriarch logs \(lost.service) --errors")
    }

    /// Its container is stopped, or somebody removed it: what it was configured with is still there.
    private func isGone(_ component: any Component, _ address: ContainerAddress) -> Bool {
        switch situation.standing(address) {
        case .present(let container, _): container.state != .running
        case .absent:
            component.files(situation.topology, nil).contains {
                situation.node(address.node)?.files[$0.path] != nil
            }
        case .unknown: false
        }
    }
}

extension Look {
    /// No member says that it leads, and one may do so that is out of reach, or that `nobodyLeads` has excused.
    var mayHideLeader: Bool {
        health.leaders.isEmpty && (!unseen.isEmpty || ![.down, .absent].contains(plan.health))
    }
}
