/// What belongs to the data of a member or service, and so stays as it was when that data was created.
package struct FixedAtCreation: Hashable, Sendable {
    /// Folders of its server that its volumes are in, by their names: those of disks of their own.
    package var folders: [String: String] = [:]
    /// Its log (WAL) is in a volume of its own.
    package var hasLogVolume = false
    /// The variables of `SupabaseKind.lasting` that are not declared, and that a service runs without.
    package var absent: Set<String> = []

    package init() {}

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
            all[service] = kept
        }
        let nodes = observed.nodes.values.compactMap(\.value)
        for service in topology.desired.services {
            let absent = service.defaults.intersection(SupabaseKind.lasting).filter { variable in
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
}

extension ObservedNode {
    fileprivate func runs(_ service: Service, without variable: String) -> Bool {
        guard let container = container(service.name) else {
            // Somebody removed it, and its entry tells still.
            return composeText?.contains("\n  \"\(service.name)\":") == true
                && composeText?.contains(variable) == false
        }
        if container.environment[variable] != nil { return false }
        // What its image has too may be the image's alone: its entry tells.
        return container.variable(variable) == nil || composeText?.contains(variable) == false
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

extension String {
    /// `/srv/postgres` of `/srv/postgres/orders_postgres-1`.
    var parentFolder: String {
        lastIndex(of: "/").map { String(self[..<$0]) } ?? ""
    }
}
