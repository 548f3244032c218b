/// The impact of creating, changing and removing containers.
extension ImpactAssessment {
    func impacts(
        of verb: Action.ContainerVerb, at address: ContainerAddress, _ role: ContainerRole
    ) -> [Impact] {
        let (live, spec) = (
            situation.observed.container(address), situation.blueprint.spec(address)
        )
        switch verb {
        case .start: return []
        case .create: return (spec.map(impacts(ofNew:)) ?? []) + widerLogins(for: role)
        case .stop, .restart: return live?.isHealthy == true ? interruption(of: address, role) : []
        case .limit:
            guard let live, let spec else { return [.unknown("\(address)")] }
            return lowerResources(from: live, to: spec)
        case .reload where role == .component:
            return reloadedPaths(of: address).flatMap { impacts(writing: $0, on: address.node) }
                + widerLogins(for: role)
        case .reload:
            guard let live, let spec else { return [.unknown("\(address)")] }
            return memberSettings(from: live, to: spec) + widerLogins(for: role)
        case .recreate:
            guard let live, let spec else { return [.unknown("\(address)")] }
            let isNewImage =
                if case .postgres(let name) = role { draft.changesImage(of: name) } else { false }
            return impacts(replacing: live, with: spec) + widerLogins(for: role)
                + (isNewImage ? ExtensionUpdates(draft).impacts : [])
        case .remove(_, let volume):
            // The volume of a member that etcd has removed holds nothing that could be used again.
            if case .etcd = role { return [] }
            let deletion = volume.map {
                Impact(
                    .dataLost, "the volume \($0) on \(address.node) is deleted",
                    requires: .dataLoss,
                    for: "volume \($0)"
                )
            }
            return [deletion].compactMap(\.self)
                + (live.map { impacts(removing: $0, at: address, role) } ?? [])
        }
    }

    /// The declared fields in which a container differs.
    func changes(of spec: ContainerSpec) -> [FieldChange] {
        let address = ContainerAddress(spec.service, on: spec.node)
        guard case .present(_, let changes) = situation.standing(address) else { return [] }
        return situation.inPlace[address] ?? changes
    }

    /// An adopted container can lose values that the manifest does not declare, and that are not among its changes.
    func mayChange(_ variable: String, from live: ObservedContainer, to spec: ContainerSpec) -> Bool
    {
        live.managedBy == nil || changes(of: spec).contains { $0.field == .environment(variable) }
    }

    private func impacts(replacing live: ObservedContainer, with spec: ContainerSpec) -> [Impact] {
        var impacts = ports(from: live, to: spec) + lowerResources(from: live, to: spec)
        switch spec.role {
        case .postgres:
            impacts += mounts(from: live, to: spec) + memberSettings(from: live, to: spec)
            if live.mounts.hasFence, !spec.mounts.hasFence, desired.postgres.replicas > 0 {
                impacts.append(
                    Impact(
                        .reducedProtection,
                        "a leader whose Patroni hangs keeps accepting writes after a failover"))
            }
        case .service:
            impacts += mounts(from: live, to: spec) + gainedControl(by: spec, from: live)
            impacts += uploadsInContainer(live, isDeclared: !changes(of: spec).isEmpty)
            if live.state == .running {
                impacts += interruption(of: ContainerAddress(spec.service, on: spec.node), .service)
            }
        case .etcd:
            if let old = EtcdUpgrade.Version(live.image), let new = EtcdUpgrade.Version(spec.image),
                old.minor < new.minor
            {
                impacts.append(
                    Impact(
                        .irreversible, "etcd cannot return to version 3.\(old.minor)",
                        requires: .irreversible, for: "etcd 3.\(new.minor)"))
            }
        case .component: break
        }
        return impacts
            + changes(of: spec).flatMap { change -> [Impact] in
                switch change.field {
                // Images have preflight checks of their own. Ports, volumes and resources are compared above.
                case .image, .ports, .volumes, .memory, .cpus, .sharedMemory: []
                case .hostname, .healthcheck, .stopGracePeriod, .fence: []
                case .logging, .startInterval, .sysctls, .aliases: []
                case .command:
                    spec.role == .service ? [.unknown("the command of \(spec.service)")] : []
                // Reverse proxies and other tools act on labels.
                case .label(let name):
                    name.hasPrefix("matriarch.")
                        ? [] : [.unknown("the label \(name) of \(spec.service)")]
                case .environment(let name): self.impacts(ofVariable: name, from: live, to: spec)
                }
            }
    }

    private func impacts(
        ofVariable name: String, from live: ObservedContainer, to spec: ContainerSpec
    ) -> [Impact] {
        guard name != "TZ", !name.hasSuffix("LOG_LEVEL") else { return [] }
        let (declared, owner): ([String: Template], String)
        switch spec.role {
        case .service: return impacts(ofServiceVariable: name, from: live, to: spec)
        case .postgres(let member):
            if name == PlainConnections.variable { return [] }
            // The end of backups is compared with the cluster's other guarantees.
            if name == Spilo.variables.crontab, spec.environment[name] == nil, hasBackupFiles {
                return []
            }
            (declared, owner) = (
                desired.postgres.environment(of: draft.topology.member(member)?.pin), "postgres"
            )
        case .component
        where name == HostExporter.passwordHashVariable && Monitoring.runs(spec.service):
            return [newScrapePassword]
        case .component
        where name == Prometheus.retentionVariable && spec.service == Prometheus.service:
            // A saved observation has only a digest of the old value.
            let days = [live.variable(name)?.reveal(), spec.environment[name]?.description].map {
                $0.flatMap { Int($0) }
            }
            return days[1] ?? 0 >= days[0] ?? .max
                ? []
                : [
                    Impact(
                        .lowerLimits,
                        "Prometheus deletes the samples that are older than its retention")
                ]
        case .component where Monitoring.runs(spec.service): return []
        case .etcd where name == Monitoring.etcdVariable && desired.etcd.environment[name] == nil:
            return []
        case .etcd: (declared, owner) = (desired.etcd.environment, "etcd")
        case .component:
            let component = desired.components.declared(spec.service) as? any Component
            (declared, owner) = (component?.environment ?? [:], spec.service.rawValue)
        }
        // Matriarch's own variables follow from other manifest keys, which are assessed where they take effect.
        let isManaged = declared[name] == nil && spec.environment[name] != nil
        return isManaged ? [] : [.unknown("\(owner).environment.\(name)")]
    }

    private func interruption(of address: ContainerAddress, _ role: ContainerRole) -> [Impact] {
        guard role == .service || role == .component else { return [] }
        return [
            Impact(.serviceInterruption, "\(address) is unavailable until it has started again")
        ]
    }

    private func impacts(
        removing live: ObservedContainer, at address: ContainerAddress, _ role: ContainerRole
    ) -> [Impact] {
        if case .postgres = role {
            let count = draft.topology.members.count
            let text: Sentence = "the cluster shrinks to \(plural(count, "member"))"
            return count < situation.live.count ? [Impact(.reducedProtection, text)] : []
        }
        let loss = Impact(.accessLost, "clients can no longer use \(address)")
        guard role == .service else { return [loss] }
        // A service that continues elsewhere writes to other volumes, so moving it back does not undo the change.
        let continues = desired.services.contains { service in
            service.name == address.service
                || service.volumes.contains { new in
                    live.mounts.contains { $0.source == new.source }
                }
                    && !service.nodes.contains(address.node)
        }
        // The promotion has already moved the service, and a refusal would also prevent the fence of this site.
        let isSuperseded = SiteStage(draft)?.reasonToCopy == .superseded
        return [loss] + uploadsInContainer(live, isDeclared: true)
            + live.mounts.filter { !$0.isReadOnly }.map {
                Impact(
                    .dataUnreachable,
                    "the files in \($0.source) stay on \(address.node), where \(address.service) no longer runs",
                    requires: continues && !isSuperseded ? .detachData : nil,
                    for: "\($0.source) of \(address)")
            }
    }

    private func mounts(from live: ObservedContainer, to spec: ContainerSpec) -> [Impact] {
        let managed =
            [
                Backups.folder, CertificateFile.Holder.members.mount.target,
                CertificateFile.Holder.everybody.mount.target,
            ] + Fence.mounts.map(\.target)
        let new = spec.mounts.map {
            VolumeMount(
                source: $0.source.below(desired.project.directory), target: $0.target,
                isReadOnly: $0.isReadOnly)
        }
        let detached = live.mounts.filter { old in
            !old.isReadOnly && !new.contains { $0.source == old.source && $0.target == old.target }
        }
        let others = Set(live.mounts).symmetricDifference(new).map(\.target)
            .filter { !managed.contains($0) && !detached.map(\.target).contains($0) }
        return detached.map {
            Impact(
                .dataUnreachable,
                "\(spec.service) no longer finds the files of \($0.source) in \($0.target)",
                requires: .detachData, for: "\($0.source) of \(spec.service)")
        } + others.sorted().map { .unknown("the mount \($0) of \(spec.service)") }
    }

    private func lowerResources(from live: ObservedContainer, to spec: ContainerSpec) -> [Impact] {
        let new = spec.resources
        return changes(of: spec).filter { change in
            switch change.field {
            case .memory: new.memory?.bytes ?? .max < live.memory?.bytes ?? .max
            case .cpus: (new.cpus ?? .infinity) * 1e9 < Double(live.nanoCPUs ?? .max)
            case .sharedMemory:
                (new.sharedMemory ?? .mebibytes(64)).bytes
                    < (live.sharedMemory ?? .mebibytes(64)).bytes
            default: false
            }
        }.map { Impact(.lowerLimits, "\(spec.service) is limited to \($0.field): \($0.new)") }
    }
}
