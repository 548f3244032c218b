/// Room for data and logs, and disks of their own for them.
extension Situation {
    /// The disk that a volume is on, or is to be on; `nil`: nobody knows.
    func room(for volume: String, of service: ServiceName, on node: NodeName) -> DiskRoom? {
        let path = topology.kept[service]?.folders[volume]?.parentFolder
        return DiskRoom.all(on: self.node(node)).first { $0.path == path }
    }

    /// The servers on which each of these members cannot get `bytesEach` more disk space, in order of their names.
    /// A server whose free space is unknown is not listed.
    func diskShortages(for members: [PlacedMember], bytesEach: Double) -> [DiskShortage] {
        let nodes = Dictionary(grouping: members, by: \.node).sorted { $0.key < $1.key }
        return nodes.compactMap { node, members in
            let names = members.map(\.name)
            // The size comes from a server, so the product may not fit into an integer.
            let needed = ByteCount(Int64(min(max(bytesEach, 0) * Double(names.count), 1e18)))
            guard let volume = blueprint.dataVolume(of: names[0]),
                let disk = room(for: volume, of: names[0].service, on: node), disk.free < needed
            else { return nil }
            return DiskShortage(node: node, members: names, needed: needed, disk: disk)
        }
    }

    /// Nothing is left of what a volume held: its disk is mounted, and its folder there is empty or gone.
    func isEmptied(_ volume: String, of service: ServiceName, on node: NodeName) -> Bool {
        guard let folder = topology.kept[service]?.folders[volume],
            let disk = self.node(node)?.disks?[folder.parentFolder]
        else { return false }
        return !disk.isOnRoot && disk.isClosed != true
            && !disk.filled.contains { folder == "\(folder.parentFolder)/\($0)" }
    }
}

/// A server that has too little disk space for more data of its members.
struct DiskShortage {
    var node: NodeName
    var members: [MemberName]
    var needed: ByteCount
    var disk: DiskRoom
}

extension Topology {
    /// Of its data, and of its log where that has one.
    func volumes(of member: MemberName) -> [String] {
        let hasLog = kept[member.service]?.hasLogVolume == true
        return [member.rawValue] + (hasLog ? [FixedAtCreation.logVolume(member.service)] : [])
    }

    /// One of these volumes is there.
    func has(_ volumes: [String], of service: ServiceName, on room: DiskRoom) -> Bool {
        volumes.contains { kept[service]?.folders[$0]?.parentFolder == room.path }
    }

    /// Where its data is, or its log.
    func has(_ member: MemberName, on room: DiskRoom) -> Bool {
        has(volumes(of: member), of: member.service, on: room)
    }
}

extension Draft {
    /// A new member's disk has to be there: else its data would go to another one.
    func refuseMissingDisks() {
        var missing: [String: Set<NodeName>] = [:]
        for (address, spec) in situation.blueprint.containers.sorted(by: { $0.key < $1.key }) {
            guard let node = situation.node(address.node),
                case .volume(let data) = situation.topology.dataSource(of: address.service)
            else { continue }
            let isNew = !node.volumes.contains(data)
            for (volume, folder) in spec.folders.sorted(by: { $0.key < $1.key }) {
                let path = folder.parentFolder
                let disk = node.disks?[path]
                let isFilled = disk?.filled.contains(String(folder.dropFirst(path.count + 1)))
                if isNew, isFilled == true {
                    block(
                        code: .dataDirectoryNotEmpty, address,
                        seen: "\(address.node) has data from an earlier member in \(folder)",
                        expected: "an empty directory for a new member",
                        remedy: node.volumes.contains(volume)
                            ? "Remove the earlier member's docker volume and move its data"
                                + " elsewhere, then try again."
                            : "Move the data elsewhere, then try again.")
                } else if node.volumes.contains(volume) {
                    // A member of etcd joins anew then.
                    if case .etcd = spec.role,
                        situation.isEmptied(volume, of: address.service, on: address.node)
                    {
                        continue
                    }
                    if isFilled != true, situation.desired.disks.contains(path),
                        hasEnded(address, node)
                    {
                        advise(
                            code: .dataDiskMissing,
                            "\(address): its data directory \(folder) is now empty or"
                                + " missing. Check that the disk is mounted")
                    }
                } else if disk == nil {
                    let reading = situation.observed.disk(at: path, on: address.node)
                    guard require(reading, toCompare: "the directory \(path)") != nil else {
                        continue
                    }
                    missing[path, default: []].insert(address.node)
                } else if disk?.isOnRoot == true {
                    advise(
                        code: .dataOnRootDisk,
                        "\(address): nothing is mounted at \(path), so \(volume) will be"
                            + " stored on the server's root file system")
                }
            }
        }
        for (path, nodes) in missing.sorted(by: { $0.key < $1.key }) {
            block(
                code: .dataDiskMissing, path,
                seen: "missing on \(nodes.sorted().map(\.rawValue).joined(separator: ", "))",
                expected: "a disk mounted at this path for the data of new members",
                remedy:
                    "Mount the disk, then try again. A plain directory would put the data"
                    + " on the server's root file system.")
        }
    }

    /// A deletion that was cut short: its volume is gone, and no later plan would come back to it.
    func tellOfLeftovers() {
        for node in situation.desired.nodes.map(\.name) {
            for (path, disk) in (situation.node(node)?.disks ?? [:]).sorted(by: { $0.key < $1.key })
            {
                for name in disk.filled where name.hasSuffix(".deleted") {
                    advise(
                        code: .leftoverData,
                        "\(node): \(path)/\(name) is left over from a removed member. Delete"
                            + " it manually")
                }
            }
        }
    }

    private func hasEnded(_ address: ContainerAddress, _ node: ObservedNode) -> Bool {
        guard let state = node.container(address.service)?.state else { return false }
        return [.exited, .restarting, .dead].contains(state)
    }

    /// Where the manifest's disks are for members that are made, and others are there.
    func tellOfOtherDisks() {
        let postgres = situation.topology.members.map { ($0.name.service, $0.node) }
        let etcd = situation.desired.etcd.members.map { ($0.name.service, $0.node) }
        tellOfOtherDisks(situation.desired.postgres.dataPath, "postgres.dataPath", "data", postgres)
        tellOfOtherDisks(situation.desired.postgres.walPath, "postgres.walPath", "WAL", postgres) {
            FixedAtCreation.logVolume($0)
        }
        tellOfOtherDisks(situation.desired.etcd.dataPath, "etcd.dataPath", "data", etcd)
    }

    private func tellOfOtherDisks(
        _ path: String?, _ key: String, _ what: String, _ members: [(ServiceName, NodeName)],
        volume: (ServiceName) -> String = { $0.rawValue }
    ) {
        let elsewhere = members.filter { service, node in
            situation.node(node)?.container(service) != nil
                && situation.topology.kept[service]?.folders[volume(service)]?.parentFolder != path
        }.map(\.0.rawValue)
        guard let first = elsewhere.first else { return }
        let names = elsewhere.joined(separator: ", ")
        // An etcd of one or two members is lost without the data of one.
        let mayMove = key != "etcd.dataPath" || members.count > 2
        advise(
            code: .dataPathNotApplied,
            (path == nil
                ? "\(key) is not set, but the existing \(what) of \(names) stays on its own disk"
                : "\(key) applies to new members only, so the existing \(what) of \(names) is not moved")
                + (mayMove ? ". To move \(first), see docs/setup/sizing.md" : ""))
    }
}
