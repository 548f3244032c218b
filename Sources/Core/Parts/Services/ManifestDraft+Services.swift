import LibYAML

extension ManifestDraft {
    // MARK: - Supabase

    /// Others use PostgREST, Kong or imgproxy too, and their database is not to become Supabase's.
    private var hasSupabase: Bool {
        if let preparedDatabase { return preparedDatabase.roles != nil }
        return others.values.joined().contains { $0.container.image.text.contains("supabase/") }
    }

    /// The service, if it is what it is called.
    func places(of kind: SupabaseKind) -> [Place] {
        guard hasSupabase else { return [] }
        let places = others[ServiceName(kind.rawValue)] ?? []
        let isOne = places.allSatisfy { place in
            kind.facts.images.contains { place.container.image.text.contains($0) }
        }
        return isOne ? places : []
    }

    /// Secrets that its services find by their names, where they have them as Matriarch would give them.
    mutating func findSupabaseSecrets(_ topology: Topology) {
        let builder = ContainerBuilder(topology: topology, secrets: nil)
        for kind in SupabaseKind.allCases {
            for place in places(of: kind) {
                let database = builder.database(from: place.address.node)
                for (variable, text) in kind.defaults.sorted(by: { $0.key < $1.key }) {
                    guard case .plain(let value)? = place.container.environment[variable],
                        case .success(let template) = Template.read(text),
                        let found = template.secrets(in: value.reveal(), database)
                            ?? template.throughPooler.secrets(in: value.reveal(), database),
                        found.allSatisfy({ name, value in
                            secrets.values[name].map { $0.reveal() == value } ?? true
                        })
                    else { continue }
                    var source = source(variable, place)
                    if template.segments.count > 1 {
                        let isEscaped = found.values.contains { $0 != $0.percentEncoded }
                        source.form = isEscaped ? .escapedAddress : .address
                    }
                    for (name, value) in found { _ = secrets.add(name, value, at: source) }
                }
            }
        }
    }

    mutating func supabaseBlock() -> ManifestTree.Field? {
        let services = SupabaseKind.allCases.compactMap { kind -> ManifestTree.Field? in
            service(places(of: kind), kind)
        }
        let isExposed = observed.catalog.value?.databases.values.contains {
            $0.exposesNewTables == true
        }
        let exposure = ManifestTree.Field(
            key: "exposeNewTables", value: .literal("true"),
            comments: ["The public API key can use every new table. See docs/setup/supabase.md."])
        return services.isEmpty
            ? nil : .init("supabase", (isExposed == true ? [exposure] : []) + services)
    }

    // MARK: - Any service

    /// Where the manifest speaks of it.
    func keys(ofService name: String) -> [String] {
        [isSupabase(name) ? "supabase" : "services", name]
    }

    private func isSupabase(_ name: String) -> Bool {
        SupabaseKind(rawValue: name).map { !places(of: $0).isEmpty } ?? false
    }

    mutating func servicesBlock() -> ManifestTree.Field? {
        let services = others.sorted { $0.key < $1.key }.compactMap {
            name, places -> ManifestTree.Field? in
            isComponent(name) || isSupabase(name.rawValue) ? nil : service(places, nil)
        }
        return services.isEmpty ? nil : .init("services", services)
    }

    private mutating func service(_ all: [Place], _ kind: SupabaseKind?) -> ManifestTree.Field? {
        let places = inUse(all)
        guard let place = places.first else { return nil }
        let (name, container) = (place.container.service, place.container)
        let nodes = places.map(\.address.node.rawValue)
        var fields: [ManifestTree.Field] = [
            .init("image", image(of: places)),
            nodes.count == 1
                ? .init("node", nodes[0]) : .init(key: "nodes", value: .words(nodes)),
        ]
        fields += [
            kind.map { port(of: place, $0) }
                ?? ManifestTree.Field("ports", items: container.ports.map(\.description))
        ].compactMap(\.self)
        fields += command(of: place)
        let (environment, own) = environment(of: places)
        if !own.isEmpty, container.managedBy != nil {
            note(
                "\(name) has different environment variables on different servers, but a"
                    + " manifest sets the same values on all of them. Check"
                    + " \(own.values.joined().map(\.key).sorted().joined(separator: ", "))",
                at: keys(of: place))
        }
        let after = (container.extras?.dependsOn ?? []).filter { other in
            others[other] != nil && !isComponent(other)
                && kind?.comesAfter.contains { $0.rawValue == other.rawValue } != true
        }
        fields += [
            ManifestTree.Field("environment", optional: environment),
            ManifestTree.Field("volumes", items: volumes(of: places)), health(of: place),
            ManifestTree.Field("dependsOn", items: after.map(\.rawValue)),
            resources(limits(of: place)), labels(of: place),
        ].compactMap(\.self)
        if let grace = container.stopTimeout, grace > 0 {
            fields.append(.init("stopGracePeriod", "\(grace)s"))
        }
        if container.managedBy == nil, container.image.text.contains("haproxy") {
            note(
                "\(name) is your own HAProxy and is left unchanged. You must add any new"
                    + " members to its configuration file", at: keys(of: place))
        }
        if container.managedBy == nil, container.image.text.contains("pgbouncer") {
            note("\(name) \(staysAsItIs(places))", at: keys(of: place))
        }
        var field = ManifestTree.Field(name.rawValue, fields)
        field.isOptional = true
        if let fault = fault(of: places, areAlike: own.isEmpty) {
            field.fault = "\(fault). The service is left unchanged"
        }
        return field
    }

    /// Why a service stays with the person who made it: made anew, it would lack what it lives on.
    private func fault(of places: [Place], areAlike: Bool) -> String? {
        let containers = places.map(\.container)
        if containers.contains(where: { $0.networks?.contains("host") == true }) {
            return "it uses host networking (network_mode: host)"
        }
        guard let first = containers.first, containers.contains(where: { $0.managedBy == nil })
        else { return nil }
        if let lack = places.lazy.compactMap(lack).first { return "it has \(lack)" }
        if let many = places.first(where: { $0.count > 1 }) {
            return "it runs \(many.count) times on \(many.address.node)"
        }
        if let volume = containers.lazy.compactMap(\.foreignVolumes?.first).first {
            return "its volume \(volume) does not belong to the compose project"
        }
        let isOne = containers.allSatisfy { other in
            other.image == first.image && other.command == first.command
                && Set(other.ports) == Set(first.ports) && Set(other.mounts) == Set(first.mounts)
                && other.labels == first.labels && other.healthCheck == first.healthCheck
                && other.memory == first.memory && other.nanoCPUs == first.nanoCPUs
        }
        if !isOne || !areAlike { return "its configuration differs between servers" }
        return places.lazy.compactMap { doubt(in: $0.container.command ?? [], at: $0) }.first.map {
            "its command may contain a secret (see \($0)), and a manifest must not contain secrets"
        }
    }

    /// Of a service of Supabase a manifest says no address.
    private mutating func port(of place: Place, _ kind: SupabaseKind) -> ManifestTree.Field? {
        let container = place.container
        guard let port = container.ports.first(where: { $0.container == kind.facts.port }) else {
            return nil
        }
        if let spec = blueprint?.spec(place.address), container.managedBy == nil,
            !spec.ports.allSatisfy(container.ports.contains)
        {
            note(
                "\(kind.rawValue) publishes \(port), but a manifest cannot specify that"
                    + " address. The port was omitted, so a new container will not publish it",
                at: keys(of: place))
            return nil
        }
        return .init("port", port.host)
    }

    private mutating func command(of place: Place) -> [ManifestTree.Field] {
        let container = place.container
        guard let blueprint, let words = container.command,
            words != blueprint.spec(place.address)?.program
        else { return [] }
        let key = container.hasOwnEntrypoint == true ? "entrypoint" : "command"
        if doubt(in: words, at: place) != nil {
            guard container.managedBy != nil else { return [] }
            note(
                "the \(key) of \(container.service) contains a secret, so it was omitted. A new"
                    + " container will use the image's default", at: keys(of: place))
            return []
        }
        // Docker shows both as one list. Matriarch's compose file has them as they were declared.
        let compose = observed.nodes[place.address.node]?.value?.composeText
            .flatMap { YAMLStream.parse(Array($0.utf8)).documents.first?.olderJSON }
        let entry = compose?["services"]?[container.composeService.rawValue]
        let count = container.managedBy == nil ? nil : entry?["entrypoint"]?.array?.count
        guard let count, count < words.count, key == "entrypoint" else {
            return [.init(key: key, value: .words(words), isOptional: true)]
        }
        return [(key, words[..<count]), ("command", words[count...])].map {
            .init(key: $0, value: .words(Array($1)), isOptional: true)
        }
    }

    private mutating func health(of place: Place) -> ManifestTree.Field? {
        guard let check = place.container.healthCheck, !check.test.isEmpty else { return nil }
        if let doubt = doubt(in: check.test, at: place) {
            note(
                "the health check of \(place.container.service) may contain a secret (see"
                    + " \(doubt)), so it was omitted", at: keys(of: place))
            return nil
        }
        func time(_ nanoseconds: Int64) -> String {
            // Docker's own, where a person gave none.
            if nanoseconds == 0 { return "30s" }
            let milliseconds = nanoseconds / 1_000_000
            return milliseconds % 1000 == 0 ? "\(milliseconds / 1000)s" : "\(milliseconds)ms"
        }
        var fields: [ManifestTree.Field] = [
            check.test.count == 2 && check.test[0] == "CMD-SHELL"
                ? .init("test", check.test[1]) : .init(key: "test", value: .words(check.test)),
            .init("interval", time(check.interval)), .init("timeout", time(check.timeout)),
            .init("retries", check.retries == 0 ? 3 : check.retries),
        ]
        if check.startPeriod > 0 { fields.append(.init("startPeriod", time(check.startPeriod))) }
        var field = ManifestTree.Field("health", fields)
        field.isOptional = true
        return field
    }

    private mutating func labels(of place: Place) -> ManifestTree.Field? {
        let own = [ClusterName.label, MemberParameters.label, ObservedContainer.certificatesLabel]
        let labels = place.container.labels.filter { !own.contains($0.key) }
            .sorted { $0.key < $1.key }
        // Traefik's basicauth has users with hashes of their passwords.
        let secret = labels.filter { key, value in
            isSecret("\(key)=\(value)") || key.lowercased().contains("basicauth")
                || place.container.managedBy == nil && !plainTexts.has(value, as: key)
        }.map(\.key)
        if !secret.isEmpty {
            note(
                "these labels of \(place.container.service) were omitted, because they may"
                    + " contain secrets: \(secret.joined(separator: ", "))", at: keys(of: place))
        }
        return ManifestTree.Field(
            "labels",
            optional: labels.filter { !secret.contains($0.key) }.map {
                ManifestTree.Field(key: $0.key, value: .text($0.value), isOptional: true)
            })
    }
}
