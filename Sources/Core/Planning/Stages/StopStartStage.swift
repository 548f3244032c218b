/// Stops and starts what runs, of one server or of the whole cluster. Nothing is made and nothing deleted.
struct StopStartStage: Stage {
    let draft: Draft

    /// The lead goes first, then all that runs there: the others serve on.
    func stop(on node: NodeName, leader: MemberName) {
        guard isEverythingSeen("before a server is stopped") else { return }
        if let stranger = situation.leaving.first(where: { situation.live[$0]?.node == node }) {
            return refuse(
                stranger,
                "every running member to be in the manifest, because undeclared members are not stopped"
            )
        }
        let running = self.running.filter { $0.node == node }
        guard !running.isEmpty else {
            if situation.node(node)?.restsSince == nil { mark(node) }
            return
        }
        let voters = situation.desired.etcd.members
        let others = voters.count { $0.node != node }
        if others <= voters.count / 2, others < voters.count {
            return draft.block(
                code: .maintenanceBreaksQuorum, node,
                seen: "without this server, etcd would have \(others) of \(voters.count)"
                    + " members and lose its quorum",
                expected: "three etcd members, each on a separate server",
                remedy:
                    "Add etcd members to the manifest, or stop the whole cluster: matriarch stop.")
        }
        moveEtcdLead(from: node)
        let members = situation.topology.members.filter { $0.node == node }.map(\.name)
        if members.contains(leader) {
            RolloutStage(draft).handOver(
                from: leader, leaving: members,
                because: .topology("\(node) is being stopped for maintenance"))
            guard draft.leader != leader else { return }
        }
        keepLog(for: members, on: node)
        stop(
            running, because: "\(node) is being stopped for maintenance", while: .serverRests(node))
        mark(node)
    }

    /// Clients first, so that nobody writes any more; the leader after its replicas, so that none of them
    /// takes over and all have what it has; etcd last.
    func stop() {
        let before =
            "before the cluster is stopped, because a member that is still running could"
            + " become the leader"
        guard isEverythingSeen(before), isWhole() else { return }
        let running = self.running
        guard !running.isEmpty else { return }
        if let stranger = situation.leaving.first {
            return refuse(
                stranger, "only declared members, because this member could become the leader")
        }
        // Who has lost etcd may never be settled again, and clients are cut off before Postgres stops.
        let reachesEtcd =
            !situation.health.isFailsafeActive
            && situation.health.members.values.allSatisfy { $0.silence == nil }
        let takedown = TakedownReason.allStops(isLed: situation.health.leader != nil && reachesEtcd)
        stop(running, because: "the cluster is being stopped", while: takedown)
    }

    private func refuse(_ stranger: MemberName, _ expected: String) {
        draft.block(
            code: .undeclaredMemberRunning, stranger,
            seen: "it is running, but the manifest declares fewer members", expected: expected,
            remedy: "Run matriarch apply first to remove this member.")
    }

    func isEverythingSeen(_ purpose: String) -> Bool {
        guard !situation.unknownNodes.isEmpty else { return true }
        draft.block(
            code: situation.unseenCode, situation.desired.name, seen: situation.unseen,
            expected: "every server to be reachable \(purpose)",
            remedy:
                "Make the server reachable, then try again. If it is permanently lost,"
                + " make sure that it stays powered off, and remove it from the manifest.")
        return false
    }

    /// In a pause Patroni neither stops Postgres with itself nor starts it. Of two leaders both may have rows.
    func isWhole() -> Bool {
        let health = situation.health
        guard health.isPaused || health.leaders.count > 1 else { return true }
        draft.block(
            code: situation.leaderCode, situation.desired.name,
            seen: health.unsettled ?? "the cluster is not stable",
            expected: "at most one leader, and Patroni not paused",
            remedy: health.leaders.count > 1
                ? "Run matriarch recover. It compares the members' data and lets you choose"
                    + " which to keep."
                : "Resume Patroni first: matriarch resume.")
        return false
    }

    private func stop(
        _ places: [ContainerAddress], because cause: String, while takedown: TakedownReason
    ) {
        let leader = situation.health.leader?.service
        var after = draft.lastTakenDown
        for layer in Layer.allCases.reversed() {
            let here = places.filter { Layer(role($0)) == layer }.sorted()
                .puttingLast { $0.service == leader }
            var steps: [StepID] = []
            for place in here {
                let isLast = isLastOfItsKind(place, layer, takedown)
                let step = draft.add(
                    "stop:\(place.service)@\(place.node)", .container(.stop, place, role(place)),
                    because: [.topology(cause)]
                        + (isLast ? [.topology("no other server runs \(place.service)")] : []),
                    // Members one after the other, what else there is side by side.
                    after: layer == .postgres ? steps.suffix(1) + after : after, while: takedown,
                    guards: guards(place, besides: places, takedown),
                    done: .containerStopped(place), disruption: isLast ? .outage : .none)
                steps.append(step)
            }
            if !steps.isEmpty { after = steps }
        }
        draft.lastTakenDown = after
    }

    /// For what stops on one server. A member has its own.
    private func guards(
        _ place: ContainerAddress, besides places: [ContainerAddress], _ takedown: TakedownReason
    ) -> [Guard] {
        guard case .serverRests(let node) = takedown else { return [] }
        if case .etcd(let name) = role(place) { return [.etcdHealthy(besides: [name])] }
        // What else there is goes first, and would stay away while the member waits for another one.
        guard Layer(role(place)) != .postgres,
            places.contains(where: { Layer(role($0)) == .postgres })
        else { return [] }
        return [.clusterSettled, .othersElsewhereStreaming(node, maxLag: situation.maxLag)]
    }

    /// Applications that use it have nowhere else to go. They do not use components such as Prometheus.
    private func isLastOfItsKind(
        _ place: ContainerAddress, _ layer: Layer, _ takedown: TakedownReason
    ) -> Bool {
        guard case .serverRests(let node) = takedown, [.component, .service].contains(layer) else {
            return false
        }
        let component = situation.desired.components.withContainers.first {
            $0.service == place.service
        }
        return component.map { type(of: $0).isWayIn } != false
            && !running.contains { $0.service == place.service && $0.node != node }
    }

    // MARK: - What there is

    /// In the order in which a cluster starts.
    enum Layer: CaseIterable {
        case etcd, postgres, component, service

        init(_ role: ContainerRole) {
            switch role {
            case .etcd: self = .etcd
            case .postgres: self = .postgres
            case .component: self = .component
            case .service: self = .service
            }
        }
    }

    func role(_ place: ContainerAddress) -> ContainerRole {
        situation.blueprint.spec(place)?.role ?? .service
    }

    private var running: [ContainerAddress] {
        situation.blueprint.containers.keys.sorted().filter { runs($0) }
    }

    func runs(_ place: ContainerAddress) -> Bool {
        let state = situation.observed.container(place)?.state
        return state.map { ![.created, .exited, .dead, .removing].contains($0) } ?? false
    }
}
