/// The rules for a failing container, which are the same for members, components and services.
extension Concerns {
    private static let failures: Set<ProblemCode?> = [
        .containerUnhealthy, .memberDown, .patroniNotResponding, .etcdMemberUnhealthy,
        .processCrashed, .leaderNotReady, .replicaNotStreaming,
    ]

    /// Adds the container's last error to a concern about its failure.
    func withLastError(_ concern: Concern) -> Concern {
        guard Self.failures.contains(concern.code),
            let address = situation.address(of: concern),
            let container = observed.container(address)
        else { return concern }
        var concern = concern
        if container.keepsFailing {
            concern.append(quote: ", and has failed \(container.restartCount) times")
        }
        if let error = container.lastError { concern.append(quote: "; last error: \(error)") }
        guard container.keepsFailing,
            !draft.steps.contains(where: { repairedContainer($0) == address })
        else { return concern }
        let name =
            concern.object == .container(address)
            ? "\(address.service)@\(address.node)" : "\(address.service)"
        var remedy =
            "fix the error of \(address), because another start alone will not help."
            + " To read the log: matriarch logs \(name)"
        if concern.kind == .etcd, Rules.etcdHealthy(besides: [EtcdName(name)], observed) == .holds {
            remedy += ". If its data is damaged, replace the member: matriarch rebuild \(name)"
        } else if concern.kind == .etcd {
            remedy += ". If its data is damaged, see: matriarch explain etcd-rebuild-needs-quorum"
        }
        (concern.remedy, concern.comesBeforePlan) = (remedy, true)
        return concern
    }

    /// The container that a step acts on; `nil` if the step only repeats what docker has already tried.
    func repairedContainer(_ step: Step) -> ContainerAddress? {
        guard let address = step.action.traits(in: situation.topology).target else { return nil }
        guard case .container(let verb, _, _) = step.action,
            [.start, .restart, .recreate].contains(verb),
            case .present(let container, let changes) = situation.standing(address),
            container.keepsFailing, changes.isEmpty
        else { return address }
        let files = situation.blueprint.loaded(by: address, formerPlaces: [])
        let getsNewFile = files.contains {
            FileDifference(situation).change($0, situation.node(address.node)?.files[$0.path])
                != nil
        }
        return getsNewFile ? address : nil
    }
}

extension Situation {
    /// The container that a concern is about.
    func address(of concern: Concern) -> ContainerAddress? {
        let leader =
            [.leaderNotReady, .leaderDiskFull].contains(concern.code) ? health.leader : nil
        return switch leader.map({ .member($0.service) }) ?? concern.object {
        case .container(let address): address
        case .member(let name):
            (live[MemberName(name.rawValue)]?.node ?? topology.node(of: EtcdName(name.rawValue)))
                .map { ContainerAddress(name, on: $0) }
        case .cluster, .server, .other: nil
        }
    }
}
