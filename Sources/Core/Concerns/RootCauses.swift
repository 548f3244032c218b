/// Decides which concerns follow from others. A cluster is built in layers: servers, etcd, the leader, replicas and
/// proxies, services. A fault in one layer explains why those above it are unavailable.
struct RootCauses: Stage {
    let draft: Draft

    /// The concerns that say that something is unavailable, but not why.
    private static let symptoms: Set<ProblemCode?> = [
        .noLeader, .leaderNotReady, .etcdStopped, .noRouteToLeader, .failsafeActive, .memberDown,
        .patroniNotResponding, .replicaNotStreaming, .memberCannotReachEtcd, .noFailoverCandidate,
        .etcdMemberUnhealthy, .containerUnhealthy, .componentFailing, .processCrashed,
        .statisticsUnavailable,
        .stateUnknown,
    ]

    func marking(_ concerns: [Concern]) -> [Concern] {
        var marked = concerns
        for (index, cause) in concerns.enumerated() {
            guard let explains = effects(of: cause) else { continue }
            for other in concerns.indices where other != index && explains(concerns[other]) {
                (marked[index].isRootCause, marked[other].isConsequence) = (true, true)
            }
        }
        for index in marked.indices where marked[index].isConsequence {
            marked[index].isRootCause = false
        }
        return marked
    }

    /// The test for what follows from a concern. Effects are always in a higher layer, so there are no cycles.
    private func effects(of cause: Concern) -> ((Concern) -> Bool)? {
        let place = node(of: cause)
        func isUnavailableThere(_ effect: Concern) -> Bool {
            Self.symptoms.contains(effect.code) && node(of: effect) == place
        }
        switch cause.code {
        case .serverLacksResource?:
            let affected = ServerNeeds(draft).shortages.filter(\.shortage.preventsStart).flatMap(
                \.affected)
            let stopsEtcd = situation.desired.etcd.members.contains {
                affected.contains($0.address)
            }
            return { effect in
                isUnavailableThere(effect)
                    && affected.contains { $0 == situation.address(of: effect) }
                    || stopsEtcd && effect.code == .etcdStopped
            }
        case .diskSpaceLow? where isFull(place): return isUnavailableThere
        case .leaderDiskFull?:
            // After a switchover, the disk still needs space.
            let canSwitchOver = situation.health.leading?.serves == true
            return {
                needsLeader($0)
                    || !canSwitchOver && $0.code == .diskSpaceLow && node(of: $0) == place
            }
        case .outOfMemory? where cause.level == .critical:
            return {
                Self.symptoms.contains($0.code)
                    && situation.address(of: $0) == situation.address(of: cause)
            }
        case .slotRetainingWal?, .walArchivingFailing?, .backupArchivingDelayed?,
            .diskFillingWithWal?:
            return {
                [.walArchivingFailing, .backupArchivingDelayed].contains(cause.code)
                    ? $0.code == .diskFillingWithWal
                    : $0.code == .diskSpaceLow && node(of: $0) == place && !isFull(place)
                        && fillsDisk(cause)
            }
        case .etcdDatabaseFull?, .etcdMemberUnhealthy?, .externalEtcdUnhealthy?:
            guard Rules.etcdMembers(situation.observed) == nil else { return nil }
            let isDown =
                situation.address(of: cause).flatMap(situation.observed.container)?.state.isDown
                == true
            return { effect in
                [.noLeader, .failsafeActive, .memberCannotReachEtcd].contains(effect.code)
                    || isDown && effect.code == .etcdMemberUnhealthy && lacksOnlyQuorum(effect)
            }
        // The other members report no health until they have elected a new etcd leader.
        case .serverUnreachable? where situation.unknownNodes.count == 1:
            guard situation.desired.etcd.members.contains(where: { $0.node == place }),
                !situation.observed.etcd.values.contains(where: { $0.value?.isHealthy == true })
            else { return nil }
            return { $0.code == .etcdMemberUnhealthy && lacksOnlyQuorum($0) }
        case .clusterDataMissing?: return { needsLeader($0) || $0.code == .replicaNotStreaming }
        case .databaseClosed? where cause.kind == .cluster: return isClient
        case .patroniPaused?: return { $0.code == .noLeader }
        case .etcdStopped?: return { needsLeader($0) || $0.code == .etcdMemberUnhealthy }
        case .etcdQuorumLost?:
            return {
                needsLeader($0) || $0.code == .etcdMemberUnhealthy && lacksOnlyQuorum($0)
                    || [.memberCannotReachEtcd, .replicaNotStreaming].contains($0.code)
            }
        case .noLeader?, .replicasTooFarBehind?: return needsLeader
        case .leaderNotReady?:
            let silent = situation.observed.silentLeader.map { Concern.Object.member($0.service) }
            return {
                needsLeader($0) || $0.isAboutUnseenBackups
                    || $0.code == .patroniNotResponding && $0.object == silent
            }
        case .statisticsUnavailable? where situation.health.leading?.activity?.isKnown != true:
            return { $0.isAboutUnseenBackups }
        case .connectionsExhausted? where cause.level == .critical:
            return cause.object == situation.health.leader.map { .member($0.service) }
                ? isClient : nil
        case .loginRefused?:
            return { effect in
                if cause.object == .other(situation.desired.postgres.replicationUser) {
                    return effect.code == .replicaNotStreaming
                }
                return service(of: effect)?.environment.secretNames.contains(
                    SecretName("\(cause.object)")) == true
            }
        case .memberDown?, .replicaNotStreaming?, .patroniNotResponding?, .containerMissing?,
            .containerUnhealthy?:
            guard case .container(let failed) = cause.object else {
                return { $0.code == .noFailoverCandidate }
            }
            return { effect in
                guard let server = node(of: effect), effect.object != cause.object,
                    server == place
                        || situation.blueprint.spec(ContainerAddress(failed.service, on: server))
                            == nil
                else { return false }
                return service(of: effect)?.dependsOn.contains(failed.service) == true
                    || failed.service == entrance && isClient(effect)
            }
        default: return nil
        }
    }

    /// The proxy through which all other components and the services reach the leader.
    private var entrance: ServiceName? {
        situation.desired.components.kinds.lazy.compactMap { $0 as? any Component.Type }.first {
            $0.isWayIn
        }?.service
    }

    private func needsLeader(_ effect: Concern) -> Bool {
        [.noFailoverCandidate, .statisticsUnavailable].contains(effect.code) || isClient(effect)
            // A replica with a remedy of its own, such as a rebuild, would not recover with the leader.
            || effect.code == .replicaNotStreaming && !effect.comesBeforePlan
                && situation.health.leader != nil
    }

    /// Whether a component or service fails that cannot work without the database.
    private func isClient(_ effect: Concern) -> Bool {
        effect.code == .componentFailing || service(of: effect) != nil
    }

    private func service(of concern: Concern) -> Service? {
        guard Self.symptoms.contains(concern.code), case .container(let address) = concern.object
        else { return nil }
        return situation.desired.services.first { $0.name == address.service }
    }

    private func lacksOnlyQuorum(_ concern: Concern) -> Bool {
        situation.observed.etcd[EtcdName("\(concern.object)")]?.value != nil
            && situation.address(of: concern).flatMap(situation.observed.container)?.state
                == .running
    }

    private func isFull(_ node: NodeName?) -> Bool {
        leastSpace(on: node).map { $0 < .mebibytes(64) } == true
    }

    /// Whether releasing the retained WAL would at least double the free space.
    private func fillsDisk(_ cause: Concern) -> Bool {
        guard cause.code == .slotRetainingWal else { return true }
        let activity = situation.health[MemberName("\(cause.object)")].activity
        let held = [activity?.idleSlot, activity?.slowReader].compactMap { $0?.held }
        return leastSpace(on: node(of: cause)).map { free in held.contains { $0 > free } } == true
    }

    private func leastSpace(on node: NodeName?) -> ByteCount? {
        DiskRoom.all(on: node.flatMap(situation.node)).map(\.free).min()
    }

    private func node(of concern: Concern) -> NodeName? {
        if case .server(let name) = concern.object {
            name
        } else {
            situation.address(of: concern)?.node
        }
    }
}
