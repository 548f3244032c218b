/// What left the manifest goes last; what Matriarch did not make is never touched.
struct PruneStage: Stage {
    let draft: Draft

    func plan() {
        for node in situation.desired.nodes.map(\.name) {
            for container in leftOver(on: node) {
                prune(container, on: node)
            }
            let containers = situation.node(node)?.containers ?? []
            for container in containers.sorted(by: { $0.service < $1.service }) {
                let address = ContainerAddress(container.service, on: node)
                if container.managedBy == nil, situation.unchanged[address] != nil {
                    draft.notes.append(.adopted(address))
                }
            }
            removeFiles(on: node)
        }
        tellWhatStaysDown()
        tellOfGoneImages()
    }

    /// A compose file made by hand may not say `restart`.
    private func tellWhatStaysDown() {
        let names = situation.unchanged.filter { $1.staysDown == true }.keys.sorted()
        guard !names.isEmpty else { return }
        draft.advise(
            code: .noRestartPolicy,
            "Docker will not automatically start \(names.map(\.description).joined(separator: ", "))"
                + " after a reboot. To fix this, run on each affected server: docker update"
                + " --restart unless-stopped $(docker ps -q --filter"
                + " label=com.docker.compose.project=\(situation.desired.project.name))")
    }

    /// Removals that cannot wait for what replaces them: it needs their ports.
    func freePorts() -> [StepID] {
        guard situation.unknownNodes.isEmpty else { return [] }
        var freed: [StepID] = []
        for node in situation.desired.nodes.map(\.name) {
            let wanted = Set(
                situation.blueprint.containers.filter { $0.key.node == node }
                    .flatMap { $0.value.ports.map(\.host) })
            for container in leftOver(on: node)
            where container.managedBy == situation.desired.name
                && !situation.desired.isEtcd(container)
                && !wanted.isDisjoint(with: container.ports.map(\.host))
            {
                freed.append(remove(container, on: node, after: draft.lastTakenDown))
            }
        }
        return freed
    }

    /// Containers of the project that nothing declares, and that are no members of Postgres.
    private func leftOver(on node: NodeName) -> [ObservedContainer] {
        let members = Set(situation.live.keys.map(\.service))
        return (situation.node(node)?.containers ?? [])
            .filter {
                situation.blueprint.spec(ContainerAddress($0.service, on: node)) == nil
                    && !members.contains($0.service)
            }
            .sorted { $0.service < $1.service }
    }

    private func prune(_ container: ObservedContainer, on node: NodeName) {
        let address = ContainerAddress(container.service, on: node)
        guard container.managedBy == situation.desired.name else {
            draft.notes.append(
                .undeclared(
                    object: address.description,
                    what: "this container was not created by Matriarch and is left unchanged"))
            return
        }
        // What is to replace it may be there, or down, where nobody could look.
        guard situation.unknownNodes.isEmpty else {
            draft.advise(
                code: .removalDeferred,
                "\(address) is no longer in the manifest, but is not removed yet because"
                    + " \(situation.unseen)")
            return
        }
        guard !draft.steps.contains(where: { $0.id == Self.removal(of: address) }) else { return }
        var guards: [Guard] = []
        if situation.desired.isEtcd(container) {
            guard Rules.etcdMembers(situation.observed) != nil else {
                draft.advise(
                    code: .removalDeferred,
                    "\(address) is no longer in the manifest, but is not removed until"
                        + " etcd's member list can be read")
                return
            }
            guards.append(.etcdForgot(EtcdName(container.service.rawValue)))
        }
        _ = remove(
            container, on: node,
            after: draft.lastTakenDown + draft.etcd + draft.services + draft.reloads,
            guards: guards)
    }

    private func remove(
        _ container: ObservedContainer, on node: NodeName, after: [StepID], guards: [Guard] = []
    ) -> StepID {
        let address = ContainerAddress(container.service, on: node)
        let kind = situation.desired.components.kind(of: container, key: situation.observed.key)
        let role: ContainerRole =
            situation.desired.isEtcd(container)
            ? .etcd(EtcdName(container.service.rawValue)) : kind == nil ? .service : .component
        let isWayIn = kind?.isWayIn == true
        let isLast = situation.desired.components.declared(container.service) == nil
        return draft.add(
            Self.removal(of: address).rawValue,
            .container(.remove(id: container.id), address, role),
            because: [situation.desired.causeOfRemoval(of: container.service)]
                + (isWayIn
                    ? [
                        .topology(
                            "clients that connect through this service must use another address")
                    ] : []),
            after: draft.prepared + after, guards: guards,
            done: .containerAbsent(address, id: container.id), limit: .seconds(120),
            disruption: !isWayIn ? .none : isLast ? .outage : .writePause)
    }

    private static func removal(of address: ContainerAddress) -> StepID {
        StepID("remove:\(address.service)@\(address.node)")
    }

    /// Files of ours that nothing declared needs: their secrets would stay on the node for ever.
    private func removeFiles(on node: NodeName) {
        guard let shown = situation.node(node) else { return }
        let going = draft.steps.compactMap { step -> ServiceName? in
            if case .container(.remove, let address, _) = step.action, address.node == node {
                address.service
            } else {
                nil
            }
        }
        let kept = shown.containers.map(\.service).filter { service in
            situation.blueprint.spec(ContainerAddress(service, on: node)) == nil
                && !going.contains(service)
        }
        let paths = situation.blueprint.leftOver(shown.files, on: node, keeping: Set(kept))
            .filter { $0 != Fence.path || !keepsFence(on: shown, besides: going) }
        guard !paths.isEmpty else { return }
        let removals = draft.steps.map(\.id).filter { id in
            going.contains { Self.removal(of: ContainerAddress($0, on: node)) == id }
        }
        draft.add(
            "remove-files:\(node)", .files(.remove, paths, on: node), because: [.leftManifest],
            after: draft.prepared + draft.lastTakenDown + draft.etcd + draft.reloads + removals,
            done: .commandSucceeded, limit: .seconds(60))
    }

    /// Whether a container still mounts the fence's program after this plan, and could not start without it.
    private func keepsFence(on shown: ObservedNode, besides going: [ServiceName])
        -> Bool
    {
        shown.containers.contains {
            $0.mounts.hasFence && !going.contains($0.service)
                && !draft.recreated.contains(MemberName($0.service.rawValue))
        }
    }

    /// With docker's newer store a container can outlive the record of its image (`docker image rm -f`).
    private func tellOfGoneImages() {
        let names = situation.unchanged.filter { $1.isImageGone == true && $1.managedBy != nil }
            .keys.sorted().map(\.description)
        guard !names.isEmpty else { return }
        draft.advise(
            code: .imageRecordMissing,
            "docker no longer has the image of \(names.joined(separator: ", ")), so"
                + " Matriarch cannot read the image's defaults. Any settings that you removed"
                + " from the manifest stay in effect until the container is next"
                + " recreated")
    }
}
