/// The way back from the stop of a server, and of the whole cluster.
extension StopStartStage {
    /// What is stopped, in the order of a first start. Nothing waits for a replica or for a single member
    /// of etcd: one that cannot be mended would keep clients out.
    func start(on node: NodeName?) {
        let members = situation.topology.members.map(\.address)
        // Patroni lets none lead that has less than a member that serves: what comes back beside one may be
        // the vote that etcd lacks. Where none serves, one that nobody saw may have the newest rows. So it
        // may beside one that has lost a working etcd: Patroni does not ask it.
        let isEtcdThere = Rules.etcdMembers(situation.observed) != nil
        let isSafe = situation.topology.members.contains {
            let member = situation.health[$0.name]
            return runs($0.address) && member.serves && (!isEtcdThere || member.silence == nil)
        }
        guard isSafe || isEverythingSeen("before anything is started"), isWhole() else { return }
        let places = situation.blueprint.containers.keys.sorted().filter {
            node == nil || $0.node == node
        }
        for place in places
        where situation.node(place.node).map({ $0.container(place.service) == nil }) == true {
            draft.advise(
                code: .containerNotCreated,
                "\(place) has no container. Run matriarch apply to create it")
        }
        let down = places.filter { isDown($0) }
        if down.contains(where: members.contains), let way = NewEtcdStage(draft) {
            guard way.isPossible() else { return }
            return draft.block(
                code: .unsafeStartOrder, situation.desired.name,
                seen:
                    "there is no leader, and the running members have lost their connection to etcd",
                expected:
                    "the member with the newest data to start first, because the other"
                    + " members discard rows that the new leader lacks",
                remedy: EtcdStage(draft).isFresh
                    ? "Run matriarch apply, which recreates etcd and starts the members in"
                        + " that order."
                    : "Run matriarch recover. It compares the members' data and lets you"
                        + " choose which to keep.")
        }
        guard
            situation.health.leader != nil || node == nil || !down.contains(where: members.contains)
        else {
            return draft.block(
                code: .startNeedsLeader, situation.desired.name, seen: "there is no leader",
                expected: "a leader that these members can follow",
                remedy: "Start the whole cluster: matriarch start.")
        }
        start(down)
        guard draft.blockers.isEmpty else { return }
        // Where nothing is left to be started, the next apply sees to it.
        if !draft.steps.isEmpty { letGoOfLog(on: node) }
        endMaintenance(on: node)
    }

    private func start(_ down: [ContainerAddress]) {
        let members = situation.topology.members.filter { down.contains($0.address) }
        // etcd alone was away: Patroni elects a leader some seconds after it is back.
        let isElection = situation.isLeaderless && members.isEmpty
        // Whether enough of its members run, Postgres finds out.
        let etcd = down.filter { Layer(role($0)) == .etcd }
            .map { start($0, done: isElection ? .someoneLeads : .commandSucceeded, after: []) }
        for member in draft.inStartOrder(members) {
            let done = Condition.memberHealthy(member.name, maxLag: situation.maxLag)
            _ = start(member.address, done: done, after: etcd)
        }
        let database = draft.firstStart.map { [$0.step] } ?? (isElection ? [] : etcd)
        // What the manifest changed meanwhile is not waited for: another apply brings it.
        for layer in [Layer.component, .service] {
            for place in down where Layer(role(place)) == layer {
                _ = start(place, done: .containerHealthy(place), after: database)
            }
        }
    }

    /// etcd's members that are stopped, up to where they are a quorum again.
    func startEtcd() -> [StepID] {
        situation.desired.etcd.members.compactMap { member in
            guard isDown(member.address) else { return nil }
            let done = Condition.etcdMemberHealthy(member.name, isLearner: false)
            return start(member.address, done: done, after: [])
        }
    }

    /// It goes on once it is started. That holds of one that somebody paused, too.
    func isDown(_ place: ContainerAddress) -> Bool {
        let state = situation.observed.container(place)?.state
        return state.map { $0.isStopped || $0 == .paused } ?? false
    }

    private func start(
        _ place: ContainerAddress, done: Condition, after: [StepID]
    ) -> StepID {
        let isPaused = situation.observed.container(place)?.state == .paused
        // Whoever led when somebody paused it would take writes again beside the new leader, for a moment.
        let isAnew =
            isPaused && situation.health.leader != nil
            && situation.topology.members.contains { $0.address == place }
        return draft.add(
            "start:\(place.service)@\(place.node)",
            .container(isAnew ? .restart : .start, place, role(place)),
            because: [.broken("its container is \(isPaused ? "paused" : "stopped")")],
            after: after, while: isAnew ? .isBroken : .othersStream, done: done)
    }
}
