/// New replicas begin as copies of the leader's data.
struct Copies: Stage {
    let draft: Draft

    /// Whose data they have; `nil` also where members were not asked for what they do.
    private var leader: Member? {
        situation.observed.activity == nil ? nil : situation.health.leading
    }

    /// Small ones are a matter of seconds each. Large ones are made one after the other: all are read from
    /// the same disk.
    var areLarge: Bool {
        guard let leader else { return false }
        return leader.activity?.size.map { $0 >= .mebibytes(1024) } ?? true
    }

    /// They go only where there is room.
    func refuse() {
        guard let leader else { return }
        let new = draft.new
        // Of a path on the node nobody knows what disk it is on; of a volume that is there, what is
        // in it already.
        let members = situation.topology.members.filter { member in
            guard new.contains(member.name),
                let volume = situation.blueprint.dataVolume(of: member.name)
            else { return false }
            return situation.node(member.node)?.volumes.contains(volume) == false
        }
        guard let size = leader.activity?.size else {
            if !members.isEmpty {
                draft.advise(
                    code: .dataSizeUnknown,
                    "the size of \(leader.name)'s data is unknown: check that there is"
                        + " enough disk space for a new replica")
            }
            return
        }
        for shortage in situation.diskShortages(for: members, bytesEach: Double(size.bytes)) {
            let (node, disk) = (shortage.node, shortage.disk)
            draft.block(
                code: .noSpaceForReplica, shortage.members.map(\.rawValue).joined(separator: ", "),
                seen: "\(node) has \(disk.free.rounded) free \(disk.place)",
                expected:
                    "\(shortage.needed.rounded) free, because \(leader) has \(size.rounded) of data",
                remedy:
                    "Free up disk space on \(node), or put the member on another server,"
                    + " then try again.")
        }
    }
}

extension Step {
    /// Whether it makes a replica that streams once it is a copy of the leader.
    var copiesLeader: Bool {
        guard case .container(.create, _, .postgres) = action, case .streaming = done else {
            return false
        }
        return true
    }
}
