extension Blueprint {
    /// Files of the node that Matriarch wrote and that no declared container needs, sorted.
    ///
    /// - Parameter kept: services whose containers stay though the manifest does not declare them;
    ///   what was written for them stays too.
    package func leftOver(
        _ shown: [String: ObservedFile], on node: NodeName, keeping kept: Set<ServiceName>
    ) -> [String] {
        let declared = Set((files[node] ?? []).map(\.path)).union((withheldFiles[node] ?? [:]).keys)
        return shown.filter { path, file in
            guard file.isSigned, !declared.contains(path) else { return false }
            switch path {
            case Project.composePath: return kept.isEmpty
            case Fence.path: return true
            case SecretReferences.note.path, DeclaredKeys.note.path: return false
            case GivenPasswords.note.path:
                return !topology.members.contains { $0.node == node }
            default:
                let kind = topology.desired.components.kinds.first { $0.paths.contains(path) }
                if let kind {
                    let part = topology.desired.components.declared(kind.service)
                    return !kept.contains(kind.service)
                        && part?.keeps(path, on: node, beside: kept, topology) != true
                }
                if let part = LoadMark.note.service(of: path) {
                    let nodes = topology.desired.components.declared(part)?
                        .nodes(in: topology.desired)
                    return nodes?.contains(node) != true && !kept.contains(part)
                }
                if let service = LocalSettings.note.service(of: path)
                    ?? TriedChanges.note.service(of: path)
                {
                    return containers[ContainerAddress(service, on: node)] == nil
                        && !kept.contains(service)
                }
                return EnvironmentFile.service(of: path).map { !kept.contains($0) } ?? false
            }
        }.keys.sorted()
    }
}
