extension ManifestDraft {
    mutating func etcdBlock() -> ManifestTree.Field? {
        if known.etcd.isOfOthers {
            note(
                "etcd is not part of this project, so you must continue to manage it yourself. Matriarch"
                    + " reports its health, but never changes its members", at: ["etcd"])
            let list = ManifestTree.Value(.strings(known.etcd.endpoints.map(\.authority)))
            return .init("etcd", [.init(key: "endpoints", value: list)])
        }
        guard !etcd.isEmpty else {
            let stores = [
                ("CONSUL_", "Consul"), ("ZOOKEEPER_", "ZooKeeper"), ("EXHIBITOR_", "ZooKeeper"),
            ]
            let variables = members.values.flatMap(\.container.environment.keys)
            let other = stores.first { start, _ in variables.contains { $0.holds(start) } }
            note(
                other.map {
                    "this cluster keeps its state in \($1), and Matriarch needs etcd."
                        + " Create a new cluster with matriarch init, and migrate the data with"
                        + " pg_dump and matriarch backup load"
                }
                    ?? "the project has no etcd, and no member has ETCD3_HOSTS. Matriarch needs etcd's v3 API."
                    + " Create a new cluster with matriarch init, and migrate the data with pg_dump and"
                    + " matriarch backup load", at: [])
            return nil
        }
        let places = known.etcd.members.compactMap { etcd[$0.name] }
        let image = image(of: places)
        let others = places.filter { $0.container.image.text != image }
        if !others.isEmpty {
            let seen = others.map { "\($0.address.service) runs \($0.container.image)" }
            note(
                "the manifest has one image for all etcd members, but"
                    + " \(seen.joined(separator: ", ")). The plan recreates"
                    + " \(others.count == 1 ? "that member" : "those members") with this image",
                at: ["etcd", "image"])
        }
        var fields = [ManifestTree.Field("image", image)]
        fields.append(
            .init(
                "members",
                known.etcd.members.map { member in
                    var line: [ManifestTree.Field] = [.init("node", member.node.rawValue)]
                    if let place = etcd[member.name],
                        let service = service(of: place, among: etcd.values)
                    {
                        line.append(.init("service", service.rawValue))
                    }
                    let isUsual =
                        member.clientPort == ContainerPort.etcdClient
                        && member.peerPort == ContainerPort.etcdPeer
                    if !isUsual {
                        line.append(
                            .init(
                                "ports",
                                line: [
                                    .init("client", member.clientPort),
                                    .init("peer", member.peerPort),
                                ]))
                    }
                    return .init(member.name.rawValue, line: line)
                }))
        for place in places {
            let role = ContainerRole.etcd(EtcdName(place.address.service.rawValue))
            noteStrayData(of: place, as: role, at: ["etcd", "members"])
        }
        let folders = places.map { place -> String? in
            guard case .volume(let volume) = DataPlace.etcdMount(of: place.container)?.source
            else { return nil }
            return folder(of: volume, place)
        }
        if let folder = same(folders) { fields.append(.init("dataPath", folder)) }
        let (environment, own) = environment(of: places, ignoring: Self.isSetForEtcd)
        if !own.isEmpty {
            note(
                "some etcd members have their own environment variables, which a manifest"
                    + " cannot express: "
                    + own.sorted { $0.key < $1.key }.flatMap { address, fields in
                        fields.map { "\($0.key) of \(address.service)" }
                    }.joined(separator: ", "), at: ["etcd", "environment"])
        }
        fields += [
            ManifestTree.Field("environment", optional: environment),
            resources(same(places.map { limits(of: $0) })),
        ].compactMap(\.self)
        tellOptions(of: places)
        return .init("etcd", fields)
    }

    private static func isSetForEtcd(_ variable: String) -> Bool {
        [
            "ETCD_NAME", "ETCD_DATA_DIR", "ETCD_INITIAL_", "ETCD_LISTEN_PEER_URLS",
            "ETCD_LISTEN_CLIENT_URLS", "ETCD_ADVERTISE_CLIENT_URLS",
        ].contains(where: variable.hasPrefix)
    }

    /// Options of etcd's command that no variable of the manifest stands for yet.
    private mutating func tellOptions(of places: [Place]) {
        let usual = ["name", "data-dir", "initial-", "listen-", "advertise-"]
        let options = places.flatMap { $0.container.command ?? [] }.filter { word in
            word.hasPrefix("--") && !usual.contains { word.dropFirst(2).hasPrefix($0) }
                && !isSecret(word) && plainTexts.doubt(in: [word]) == nil
        }
        guard !options.isEmpty, places.contains(where: { $0.container.managedBy == nil }) else {
            return
        }
        note(
            "etcd was started with \(Set(options).sorted().joined(separator: " ")). To"
                + " keep these options in a new container, set them as variables under"
                + " etcd.environment, such as ETCD_QUOTA_BACKEND_BYTES",
            at: ["etcd", "environment"])
    }
}
