extension Builder {
    func postgres(_ view: View) -> Postgres {
        let standard = Postgres.standard
        // The members of a second site need names of their own.
        let siteName = root["name"].text.flatMap { $0 == identity ? nil : $0 }
        var postgres = Postgres(
            image: view.image, version: view["version"].int, database: view["database"].text ?? "",
            replicas: view["replicas"].int ?? 0,
            nodes: view["nodes"].isPresent
                ? view["nodes"].items.compactMap(\.text).map(NodeName.init) : nil,
            members: view["members"].entries.map { member($0.key, $0.view) },
            superuserSecret: view["users"]["superuser"].text.map { SecretName($0) }
                ?? standard.superuserSecret,
            replicationSecret: view["users"]["replication"].text.map { SecretName($0) }
                ?? standard.replicationSecret,
            replicationUser: view["replicationUser"].text ?? standard.replicationUser,
            memberPrefix: view["memberPrefix"].text ?? siteName ?? standard.memberPrefix,
            environment: view.environment, resources: view.resources, volumes: view.volumes,
            dataPath: view["dataPath"].text, walPath: view["walPath"].text,
            firstPorts: MemberPorts(
                postgres: view["ports"]["postgres"].port ?? standard.firstPorts.postgres,
                patroni: view["ports"]["patroni"].port ?? standard.firstPorts.patroni),
            configuration: configuration(view),
            spiloConfiguration: object(view["spiloConfiguration"]),
            tags: tags(view), fence: view["fence"].bool,
            deleteVolumes: view["deleteVolumes"].bool ?? standard.deleteVolumes,
            disposable: Disposable(
                tables: view["disposable"]["tables"].items.compactMap(\.text),
                slots: view["disposable"]["slots"].items.compactMap(\.text)),
            exposesPatroni: view["exposePatroni"].bool ?? standard.exposesPatroni,
            catalog: Catalog(view))
        if let updates = view["updates"].text {
            postgres.declinesUpdates = updates == Safeguard.declined
            if !postgres.declinesUpdates { postgres.updateImages(on: updates) }
        }
        return postgres
    }

    private func member(_ name: String, _ view: View) -> PinnedMember {
        var ports: MemberPorts?
        if let postgres = view["ports"]["postgres"].port,
            let patroni = view["ports"]["patroni"].port
        {
            ports = MemberPorts(postgres: postgres, patroni: patroni)
        }
        return PinnedMember(
            name: MemberName(name), node: NodeName(view["node"].text ?? ""), ports: ports,
            image: view["image"].text.map { ImageReference($0) }, environment: view.environment,
            resources: view["resources"].isPresent ? view.resources : nil, tags: tags(view),
            service: view["service"].text.map { ServiceName($0) })
    }

    private func object(_ view: View) -> JSONValue {
        view.isMapping ? view.json ?? .object([:]) : .object([:])
    }

    func tags(_ view: View) -> [String: JSONValue] { object(view["tags"]).object ?? [:] }

    /// Patroni's dynamic configuration with what `synchronous` and `slots` stand for in it.
    private func configuration(_ view: View) -> JSONValue {
        var fields = object(view["configuration"]).object ?? [:]
        for (key, value) in Self.synchronous(view["synchronous"]) { fields[key] = value }
        let slots = object(view["slots"])
        if slots != .object([:]) {
            fields["slots"] = (fields["slots"] ?? .null).merged(with: slots)
        }
        return .object(fields)
    }

    /// The settings of a named mode, which include the strictness. `FailoverDefaults` chooses the others.
    static func synchronous(_ view: View) -> [String: JSONValue] {
        var fields: [String: JSONValue] = [:]
        if let mode = view["mode"].text {
            fields["synchronous_mode"] = mode == "quorum" ? .string("quorum") : .bool(true)
            fields[StrictMode.ofPatroni] = .bool(mode == "strict")
        }
        fields["synchronous_node_count"] = view["nodeCount"].int.map { .int(Int64($0)) }
        return fields
    }
}
