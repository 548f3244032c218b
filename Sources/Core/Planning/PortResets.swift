/// Moves members to the ports of a new cluster, once `postgres.ports` has changed or a member's `ports` key is gone.
///
/// Otherwise a member keeps its ports: they may differ only because a port was taken when the member was created.
enum PortResets {
    /// The ports of the members to which such an edit applies.
    /// - Parameter taken: each server's ports that belong to other programs, or that the manifest declares.
    static func ports(
        of live: some Collection<LiveMember>, _ desired: Desired, removed: RemovedKeys,
        taken: [NodeName: Set<UInt16>]
    ) -> [MemberName: MemberPorts] {
        var result: [MemberName: MemberPorts] = [:]
        let hasFirstPorts = removed.hasFirstPorts
        for (node, members) in Dictionary(grouping: live, by: \.node) {
            let current = members.reduce(into: [MemberName: MemberPorts]()) {
                $0[$1.name] = $1.ports
            }
            let pins = desired.postgres.placedMembers.filter { $0.node == node }
            let unpinned = current.filter { name, _ in !pins.contains { $0.name == name } }
            let affected = unpinned.filter {
                hasFirstPorts || removed.contains(.pinnedPorts($0.key))
            }
            guard !affected.isEmpty else { continue }
            result.merge(affected) { $1 }
            var reserved = taken[node] ?? []
            for kind in [\MemberPorts.postgres, \.patroni] {
                let first =
                    pins.map { Int($0.ports[keyPath: kind]) + 1 }.max()
                    ?? Int(desired.postgres.firstPorts[keyPath: kind])
                let expected = (first..<65_536).lazy.map(UInt16.init)
                    .filter { [reserved] in !reserved.contains($0) }.prefix(unpinned.count)
                // A member that has one of the expected ports keeps it, and no member gets a port that is in use.
                let inUse = Set(current.values.flatMap { [$0.postgres, $0.patroni] })
                var free = (first..<65_536).lazy.map(UInt16.init)
                    .filter { [reserved] in !reserved.contains($0) && !inUse.contains($0) }
                    .makeIterator()
                for (name, ports) in affected.sorted(by: { $0.key < $1.key })
                where !expected.contains(ports[keyPath: kind]) {
                    result[name]?[keyPath: kind] = free.next() ?? ports[keyPath: kind]
                }
                reserved.formUnion(affected.keys.compactMap { result[$0]?[keyPath: kind] })
            }
        }
        return result
    }
}
