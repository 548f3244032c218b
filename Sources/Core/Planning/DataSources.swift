import LibYAML

extension Desired {
    /// Data stays where the member's own container has it, on its own server. Without one, its entry in
    /// Matriarch's compose.yaml tells. Volumes that have the member's name are left out.
    func dataSources(
        of homes: [MemberName: NodeName], _ observed: Observed
    ) -> [ServiceName: VolumeMount.Source] {
        var sources: [ServiceName: VolumeMount.Source] = [:]
        func add(
            _ service: ServiceName, called composeService: ServiceName, on node: NodeName,
            _ place: (ObservedContainer) -> VolumeMount.Source?
        ) {
            let shown = observed.nodes[node]?.value
            let source =
                if let container = shown?.container(service) {
                    place(container)
                } else {
                    shown?.formerData(of: composeService, in: project)
                        ?? shown?.keptData?.members.first { $0.name == service.rawValue }?.source
                }
            if let source, source != .volume(service.rawValue) { sources[service] = source }
        }
        for member in etcd.members {
            add(member.name.service, called: member.composeService, on: member.node) {
                DataPlace.etcdMount(of: $0)?.source
            }
        }
        for (name, node) in homes {
            let pin = postgres.members.first { $0.name == name }
            add(name.service, called: pin?.composeService ?? name.service, on: node) {
                DataPlace.memberMount(of: $0)?.source
            }
        }
        return sources
    }
}

extension ObservedNode {
    /// Where Matriarch's own compose.yaml has the data of a service of Postgres or etcd, unless that volume is gone;
    /// `nil` also in a saved observation.
    func formerData(of service: ServiceName, in project: Project) -> VolumeMount.Source? {
        guard files[Project.composePath]?.isSigned == true, let text = composeText,
            let compose = YAMLStream.parse(Array(text.utf8)).documents.first?.json,
            let mount = compose["services"]?[service.rawValue]?["volumes"]?.array?
                .first(where: {
                    [Spilo.paths.volume, DataPlace.etcdData].contains($0["target"]?.string)
                }),
            // Compose reads two dollar signs as one.
            let source = mount["source"]?.string?.replacing("$$", with: "$")
        else { return nil }
        if mount["type"]?.string == "bind" {
            return VolumeMount.Source.path(source).below(project.directory)
        }
        return volumes.contains(source) ? .volume(source) : nil
    }
}
