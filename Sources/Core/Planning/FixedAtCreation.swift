/// What a container gets when it is made, where the manifest is silent or speaks of new members only. It
/// keeps that: neither another manifest nor another version of this program changes it.
package struct FixedAtCreation: Hashable, Sendable {
    /// Folders of its server that its volumes are in, by their names: those of disks of their own.
    package var folders: [String: String] = [:]
    /// Its log (WAL) is in a volume of its own.
    package var hasLogVolume = false
    /// Parameters of Postgres, which the manifest's own win over.
    package var parameters: [String: String] = [:]
    /// Variables of a Supabase service that are not declared, and that it runs without.
    package var absent: Set<String> = []

    package init() {}

    /// The label of a member's container that tells its parameters.
    package static let label = "matriarch.parameters"

    var labels: [String: String] {
        parameters.isEmpty
            ? [:]
            : [Self.label: JSONValue.object(parameters.mapValues { .string($0) }).canonicalText]
    }

    /// What a container's label says, as far as it can be ours.
    package init(label: String) {
        let fields = (try? JSONText.value(of: label.utf8))?.object ?? [:]
        parameters = fields.compactMapValues(\.string).filter { name, value in
            [Self.monitor, Self.buffers].contains(name) && value.utf8.count <= 40
                && value.utf8.areLettersDigits(or: ".")
        }
    }

    /// The volume of a member's log. No member's name has a dot.
    package static func logVolume(_ service: ServiceName) -> String { "\(service).wal" }
}

extension FixedAtCreation {
    /// Of every declared member, by what its own server shows (S14).
    static func all(_ topology: Topology, _ observed: Observed) -> [ServiceName: FixedAtCreation] {
        let (etcd, postgres) = (topology.desired.etcd, topology.desired.postgres)
        let project = topology.desired.project
        var all: [ServiceName: FixedAtCreation] = [:]
        for member in etcd.members {
            guard case .volume(let volume) = topology.dataSource(of: member.name.service),
                let folder = folder(
                    of: volume, in: etcd.dataPath, observed.nodes[member.node]?.value, project)
            else { continue }
            all[member.name.service, default: FixedAtCreation()].folders[volume] = folder
        }
        for member in topology.members {
            let node = observed.nodes[member.node]?.value
            let service = member.name.service
            let log = logVolume(service)
            guard case .volume(let data) = topology.dataSource(of: service) else { continue }
            var kept = FixedAtCreation()
            kept.folders[data] = folder(of: data, in: postgres.dataPath, node, project)
            kept.hasLogVolume =
                node?.volumes.contains(log) == true
                || node?.volumes.contains(data) != true && postgres.walPath != nil
            if kept.hasLogVolume {
                kept.folders[log] = folder(of: log, in: postgres.walPath, node, project)
            }
            if let node { kept.parameters = parameters(of: member, on: node, topology) }
            all[service] = kept
        }
        let nodes = observed.nodes.values.compactMap(\.value)
        for service in topology.desired.services {
            let absent = service.defaults.filter { variable in
                nodes.contains { $0.runs(service, without: variable) }
            }
            if !absent.isEmpty { all[service.name, default: FixedAtCreation()].absent = absent }
        }
        return all
    }

    /// A volume that is there stays where it is.
    private static func folder(
        of volume: String, in path: String?, _ node: ObservedNode?, _ project: Project
    ) -> String? {
        if let node, node.volumes.contains(volume) { return node.folders?[volume] }
        return path.map { "\($0)/\(project.name)_\(volume)" }
    }

    private static func parameters(
        of member: PlacedMember, on node: ObservedNode, _ topology: Topology
    ) -> [String: String] {
        let postgres = topology.desired.postgres
        if let container = node.container(member.name.service) {
            let kept = FixedAtCreation(label: container.labels[label] ?? "").parameters
            // With a limit Spilo goes by that, and the member is made anew for it.
            return member.hasLimit(postgres) ? kept.filter { $0.key != buffers } : kept
        }
        guard Spilo.image(member.pin?.image ?? postgres.image).newestVersion != nil else {
            return [:]
        }
        // Spilo's monitor would listen on IPv6, which containers seldom have, and log that every second.
        var parameters = [monitor: "0.0.0.0"]
        // Spilo takes a quarter of the server's memory for each, where there is no limit.
        let neighbours = topology.members.count { $0.node == member.node }
        if neighbours > 1, !member.hasLimit(postgres), let memory = node.memory {
            let share = max(memory.bytes >> 20, 0) / 4 / Int64(neighbours)
            parameters[buffers] = "\(max(share, 128))MB"
        }
        return parameters
    }

    private static let monitor = "bg_mon.listen_address"
    private static let buffers = "shared_buffers"
}

extension ObservedNode {
    /// With the declared image a service stays as it is, also one that was stopped. With another, or where it
    /// restarts again and again, it gets what it lacks, but for what would change the meaning of its data.
    fileprivate func runs(_ service: Service, without variable: String) -> Bool {
        guard let container = container(service.name) else {
            // Somebody removed it, and its entry tells still.
            return SupabaseKind.lasting.contains(variable)
                && composeText?.contains("\n  \"\(service.name)\":") == true
                && composeText?.contains(variable) == false
        }
        if container.environment[variable] != nil { return false }
        // What its image has too may be the image's alone: its entry tells.
        if container.variable(variable) != nil, composeText?.contains(variable) != false {
            return false
        }
        let isSettled =
            container.state != .restarting
            && ImageReference(container.image.text).normalized == service.image.normalized
        return isSettled || SupabaseKind.lasting.contains(variable)
    }

    /// `nil` in a saved observation.
    var composeText: String? { files[Project.composePath]?.content.reveal() }
}

extension Topology {
    /// `data in /srv/postgres, WAL in /srv/wal`; `nil`: where docker keeps its data.
    func disks(of service: ServiceName) -> String? {
        let places = (kept[service]?.folders ?? [:]).sorted { $0.key < $1.key }.map {
            volume, folder in
            "\(volume == FixedAtCreation.logVolume(service) ? "WAL" : "data") in \(folder.parentFolder)"
        }
        return places.isEmpty ? nil : places.joined(separator: ", ")
    }
}

extension PlacedMember {
    fileprivate func hasLimit(_ postgres: Postgres) -> Bool {
        (pin?.resources ?? Resources()).over(postgres.resources).memory != nil
    }
}

extension String {
    /// `/srv/postgres` of `/srv/postgres/orders_postgres-1`.
    var parentFolder: String {
        lastIndex(of: "/").map { String(self[..<$0]) } ?? ""
    }
}
