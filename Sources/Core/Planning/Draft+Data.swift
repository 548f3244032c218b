/// S6 in plans: the data of a container has to outlive it.
extension Draft {
    /// What a step that removes a container gets in addition.
    struct DataProtection {
        var guards: [Guard] = []
        /// Why the step requires `--accept data-loss`.
        var loss: String?
    }

    /// Applies the rule to any action, according to its `Traits.disposal`. Adds a blocker if data would be lost.
    func protectData(from traits: Traits) -> DataProtection {
        guard let disposal = traits.disposal, let address = traits.target else {
            return DataProtection()
        }
        let spec = situation.blueprint.spec(address)
        let container = situation.observed.container(address)
        let member = MemberName(address.service.rawValue)
        let next = disposal == .recreation ? spec : nil
        if case .etcd = spec?.role {
            if let container { protectEtcd(container, at: address, next: next) }
            return DataProtection()
        }
        guard spec?.role == .postgres(member) || situation.live[member]?.node == address.node else {
            if let container, situation.desired.isEtcd(container) {
                protectEtcd(container, at: address, next: nil)
            }
            return DataProtection()
        }
        let loss = container.flatMap { protectMember($0, at: address, disposal, next: next) }
        // The step's other guards ensure that a healthy member stays.
        if loss != nil, disposal == .retirement { return DataProtection(loss: loss) }
        return DataProtection(
            guards: [.keepsData(address, next: next.map(mounts), acceptsLoss: loss != nil)],
            loss: loss)
    }

    /// - Returns: the loss that the user has to accept, if any.
    private func protectMember(
        _ container: ObservedContainer, at address: ContainerAddress, _ disposal: Traits.Disposal,
        next: ContainerSpec?
    ) -> String? {
        if let next, let mismatch = container.layoutMismatch(with: next) {
            refuseLayout(mismatch, at: address, next: next)
            return nil
        }
        // The guard reads what this observation did not.
        let isRead = container.dataPlaces.isObserved
        switch Rules.fate(ofDataIn: container, next: next.map(mounts), situation.health) {
        case .kept: return nil
        case .expendable(let reason):
            return isRead ? "\(reason). Rebuild the member afterwards if it lacks data" : nil
        case .lost(let strays) where disposal == .retirement: return strays.text
        case .unknown(let reason) where disposal == .retirement: return isRead ? reason : nil
        case .lost(let strays): refuse(strays, at: address, isDestroyed: next == nil)
        case .unknown(let reason): if isRead { refuseUnknownData(reason, at: address) }
        }
        return nil
    }

    /// etcd's directories cannot change while its container exists, so they need no guard of their own.
    private func protectEtcd(
        _ container: ObservedContainer, at address: ContainerAddress, next: ContainerSpec?
    ) {
        let role = ContainerRole.etcd(EtcdName(address.service.rawValue))
        guard let next else {
            refuse(container.strayData(as: role), at: address, isDestroyed: true)
            if let reason = container.hasCompleteInventory(as: role).reason {
                refuseUnknownData(
                    "the locations of its data could not be read: \(reason)", at: address)
            }
            return
        }
        let places = container.inventory(as: role)
        guard let mount = DataPlace.etcdMount(of: container) else {
            let place = places.first { $0.kind == .data }?.path ?? "the image's default directory"
            let flaw =
                container.mounts.contains { $0.target == place }
                ? "neither --data-dir nor ETCD_DATA_DIR names" : "is not a mount"
            return refuseLayout(
                "its data is in \(place), which \(flaw); \(container.mountsPhrase)", at: address,
                next: next)
        }
        guard let wal = places.first(where: { $0.kind == .wal }),
            wal.path != mount.target + "/member/wal"
        else { return }
        let isDeclared =
            if case .known(let text) = next.environment["ETCD_WAL_DIR"] {
                text.reveal() == wal.path
            } else {
                false
            }
        if isDeclared, container.strayData(as: role, next: mounts(of: next)).isEmpty { return }
        block(
            code: .dataNotMounted, address, seen: "the new container would not find \(wal)",
            expected: "etcd's WAL in its data directory",
            remedy:
                "Stop the container, move the files to \(mount.target)/member/wal, and start the"
                + " container manually without --wal-dir or ETCD_WAL_DIR. Do this for one member at a"
                + " time. Then try again.")
    }

    /// The mounts of a new container, as docker will show them.
    private func mounts(of spec: ContainerSpec) -> [VolumeMount] {
        spec.mounts.map {
            VolumeMount(
                source: $0.source.below(situation.desired.project.directory), target: $0.target)
        }
    }

    private func refuse(_ strays: [StrayData], at address: ContainerAddress, isDestroyed: Bool) {
        for stray in strays {
            block(
                code: .dataNotMounted, address, seen: stray.description,
                expected: "all data in mounts that outlive the container",
                remedy: isDestroyed
                    ? "Copy the data that you need, then add --accept data-loss."
                    : "First \(stray.remedy). Then try again.")
        }
    }

    private func refuseUnknownData(_ reason: String, at address: ContainerAddress) {
        block(
            code: .dataNotMounted, address, seen: reason,
            expected: "all data in mounts that outlive the container",
            remedy:
                "Fix the cause on \(address.node), then try again. If you are sure that all data"
                + " is in volumes, you can also stop and remove the container manually.")
    }

    private func refuseLayout(_ seen: String, at address: ContainerAddress, next: ContainerSpec) {
        let target = next.mounts.first?.target ?? ""
        block(
            code: .dataNotMounted, address, seen: seen, expected: "a mount at its data directory",
            remedy: situation.handingOver(address)
                + "Stop the container, move the data into a dedicated volume, and start the"
                + " container manually with that volume as its data directory. Then try again."
                + " When Matriarch recreates the container, it mounts the data at \(target).")
    }

    /// Compose names a project's volumes PROJECT_NAME: one of any other name is not what our file
    /// names, so the next container would begin with a new and empty one.
    func refuseForeignVolumes() {
        let (project, image) = (situation.desired.project.name, situation.desired.postgres.image)
        for (address, spec) in situation.blueprint.containers.sorted(by: { $0.key < $1.key }) {
            guard case .present(let container, _) = situation.standing(address) else { continue }
            for mount in spec.mounts {
                guard case .volume(let name) = mount.source,
                    container.foreignVolumes?.contains(name) == true,
                    container.mounts.contains(where: { $0.source == mount.source })
                else { continue }
                let wanted = "\(project)_\(name)"
                block(
                    code: .externalVolume, address,
                    seen: "its data is in the volume \(name), which does not belong to the"
                        + " compose project \(project)",
                    expected:
                        "the data in the project's own volume, \(wanted)",
                    remedy: situation.handingOver(address)
                        + "Stop the container and copy the data (docker volume create"
                        + " \(wanted); docker run --rm -v \(name):/from:ro -v \(wanted):/to"
                        + " --entrypoint cp \(image.text) -a /from/. /to/). Remove the"
                        + " volume's external: and name: keys from the compose file, start"
                        + " the container from that file, then try again.")
            }
        }
    }
}

extension Situation {
    /// Before a remedy that stops a container by hand.
    func handingOver(_ address: ContainerAddress) -> String {
        health.leader?.service == address.service && topology.members.count > 1
            ? "This member is the leader: switch over first (matriarch switchover), or"
                + " writes will fail while it is stopped. " : ""
    }
}

extension ObservedContainer {
    /// Why a new PostgreSQL container would look for its data directory elsewhere, or find only a part of it.
    fileprivate func layoutMismatch(with next: ContainerSpec) -> String? {
        guard DataPlace.memberMount(of: self) != nil else {
            return "it has no mount at \(Spilo.paths.volume); \(mountsPhrase)"
        }
        // Without an inventory, any mount in the data volume may hold a tablespace or the WAL.
        let area = dataPlaces.value == nil ? Spilo.paths.volume : postgresDirectory
        let declared = next.mounts.map(\.target)
        if let inner = mounts.first(where: {
            $0.target.isBelow(area) && !declared.contains($0.target)
        }) {
            return "part of its data is in a separate mount, \(inner)"
        }
        let places = [
            Spilo.variables.root: Spilo.paths.root, Spilo.variables.data: Spilo.paths.data,
        ]
        for (key, usual) in places.sorted(by: { $0.key < $1.key }) {
            var path = usual
            switch next.environment[key] {
            case .known(let text): path = text.reveal()
            case .withheld, .masked: continue
            case nil: break
            }
            if let shown = environment[key], !shown.matches(path) {
                return "its data is in the directory set by \(key), not in \(path)"
            }
        }
        return nil
    }

    fileprivate var mountsPhrase: String {
        mounts.isEmpty
            ? "it has no volume" : "it mounts \(mounts.map(\.description).joined(separator: ", "))"
    }
}
