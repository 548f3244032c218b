extension Monitoring {
    /// The name that `init` and `import` give to the scrapers' secret.
    static let usualSecret = SecretName("monitoring")
    static var passwordField: ManifestTree.Field {
        .init("password", line: [.init("secret", usualSecret.rawValue)])
    }

    package static func imported(from draft: inout ManifestDraft) -> ManifestTree.Field? {
        let programs = componentKinds.compactMap { $0 as? any MonitoringComponent.Type }
            .compactMap { draft.block(of: $0) }
        guard !programs.isEmpty else { return nil }
        let port = draft.etcd.values.flatMap(\.container.ports)
            .filter { $0.container == etcdMetricsPort }.map(\.host).min()
        let etcdPort = port.flatMap {
            $0 == etcdMetricsPort ? nil : ManifestTree.Field("etcdPort", $0)
        }
        return .init(service.rawValue, [passwordField] + programs + [etcdPort].compactMap(\.self))
    }

    /// The images that `init` writes, by their keys.
    static let images = [
        (PostgresExporter.key, "quay.io/prometheuscommunity/postgres-exporter:v0.19.1"),
        (PoolerExporter.key, "quay.io/prometheuscommunity/pgbouncer-exporter:v0.11.1"),
        (HostExporter.key, "quay.io/prometheus/node-exporter:v1.9.0"),
        (Prometheus.key, "quay.io/prometheus/prometheus:v3.5.0"),
    ]
}

extension ManifestDraft {
    /// The exporters have only a hash of the scrapers' password, so the servers have the password only with Prometheus.
    var unknownMonitoringSecrets: [SecretName] {
        Monitoring.componentKinds.contains { isComponent($0.service) }
            && secrets.values[Monitoring.usualSecret] == nil ? [Monitoring.usualSecret] : []
    }

    fileprivate mutating func block(of kind: any MonitoringComponent.Type) -> ManifestTree.Field? {
        let places = inUse(others[kind.service] ?? [])
        guard let place = places.first, isComponent(kind.service) else { return nil }
        func variable(_ name: String) -> String? { place.container.variable(name)?.reveal() }
        for secret in kind.roles.values {
            let login = variable("DATABASE_LOGIN")?.split(separator: ":").last
            guard let password = login.map({ String($0).percentDecoded }),
                password != allSecrets[secret]?.reveal()
            else { continue }
            var found = source("DATABASE_LOGIN", place)
            found.form = .amid
            _ = secrets.add(secret, password, at: found)
        }
        var fields = [ManifestTree.Field("image", image(of: places))]
        if let port = variable("PORT").flatMap({ UInt16($0) }), port != kind.standardPort {
            fields.append(.init("port", port))
        }
        guard kind is Prometheus.Type else { return .init(kind.key, line: fields) }
        if let password = variable(Prometheus.passwordVariable) {
            _ = secrets.add(
                Monitoring.usualSecret, password, at: source(Prometheus.passwordVariable, place))
        }
        fields.append(.init("node", place.address.node.rawValue))
        if let days = variable(Prometheus.retentionVariable).flatMap({ Int($0) }),
            days != Prometheus.standardRetention
        {
            fields.append(.init("retentionDays", days))
        }
        let file = observed.nodes[place.address.node]?.value?.files[Prometheus.configurationPath]
        let urls = (file?.content.reveal() ?? "").split(separator: "\n")
            .first { $0.hasPrefix(Prometheus.alertmanagersPrefix) }?
            .dropFirst(Prometheus.alertmanagersPrefix.count).split(separator: " ").map(String.init)
        if let urls, !urls.isEmpty {
            fields.append(.init(key: "alertmanagers", value: .words(urls)))
        }
        return .init(kind.key, fields + [resources(limits(of: place))].compactMap(\.self))
    }
}

/// What `init --monitoring` adds.
package enum NewMonitoring: String, CaseIterable, Sendable {
    case exporters, prometheus

    /// The images to pin, by their keys in the block.
    func images(hasPooler: Bool) -> [(key: String, image: String)] {
        Monitoring.images.filter { key, _ in
            (key != PoolerExporter.key || hasPooler)
                && (key != Prometheus.key || self == .prometheus)
        }
    }

    /// - Parameters:
    ///   - node: the server for Prometheus.
    ///   - taken: the ports that are in use on any server.
    ///   - image: the field for an image, with its digest.
    func block(
        hasPooler: Bool, node: String, taken: Set<UInt16>, image: (String) -> ManifestTree.Field
    ) -> ManifestTree.Field {
        /// `nil` if the usual port and the next two are free.
        func other(than usual: UInt16) -> UInt16? {
            let free = (usual..<usual + 20).first { taken.isDisjoint(with: $0...$0 + 2) }
            return free == usual ? nil : free
        }
        let kinds = Monitoring.componentKinds.compactMap { $0 as? any MonitoringComponent.Type }
        let programs = images(hasPooler: hasPooler).map { key, name in
            let port = kinds.first { $0.key == key }.flatMap { other(than: $0.standardPort) }
            var field = ManifestTree.Field(
                key,
                [image(name)] + [port.map { .init("port", $0) }].compactMap(\.self)
                    + (key == Prometheus.key ? [.init("node", node)] : []))
            if key == Prometheus.key {
                field.comments = [
                    "Its alerts reach nobody until you add alertmanagers; see docs/operate/metrics.md."
                ]
            }
            return field
        }
        let etcd = other(than: Monitoring.etcdMetricsPort).map {
            ManifestTree.Field("etcdPort", $0)
        }
        return .init(
            Monitoring.service.rawValue,
            [Monitoring.passwordField] + programs + [etcd].compactMap(\.self))
    }

    var secret: (name: String, variable: String) {
        (Monitoring.usualSecret.rawValue, "MONITORING_PASSWORD")
    }
}
