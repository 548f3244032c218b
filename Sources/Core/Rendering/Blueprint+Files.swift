extension Blueprint {
    /// Lays a cluster's containers out as the files of each node.
    static func files(
        of containers: [ContainerAddress: ContainerSpec], _ topology: Topology, _ secrets: Secrets?
    ) -> [NodeName: [FileSpec]] {
        var specs: [NodeName: [ContainerSpec]] = [:]
        for spec in containers.values { specs[spec.node, default: []].append(spec) }
        var files: [NodeName: [FileSpec]] = [:]
        for (node, unsorted) in specs {
            let services = unsorted.sorted { $0.service < $1.service }
            let compose = ComposeText(desired: topology.desired)
            var own = [
                FileSpec(
                    path: Project.composePath, content: ResolvedText(compose.text(of: services)),
                    comparison: .lines)
            ]
            for spec in services { own += EnvironmentFile.files(of: spec) }
            if services.contains(where: \.mounts.hasFence) { own.append(Fence.program) }
            files[node] = own
        }
        for part in topology.desired.components.all {
            let made = part.files(topology, secrets).map { file in
                var file = file
                file.part = part.service
                return file
            }
            for node in part.nodes(in: topology.desired) {
                files[node, default: []] += made.filter { $0.node == nil || $0.node == node }
            }
        }
        return files.mapValues { $0.sorted { $0.path < $1.path } }
    }
}
