/// A member whose disk is full. Both `status` and the plan of a switchover use this rule.
extension Situation {
    func hasFullDisk(_ name: MemberName) -> Bool {
        let room = live[name].flatMap(leastRoom)
        let activity = health[name].activity
        if let room, room < DiskRoom.logFile { return true }
        if let room, room < DiskRoom.little, activity?.complaint?.holds("No space left") == true {
            return true
        }
        // An earlier error no longer counts once space has been freed. A disk can also run out of inodes.
        guard let refusal = activity?.refusal, refusal.isForRoom else { return false }
        return refusal.isNow || room.map { $0 < DiskRoom.little } ?? true
    }

    /// The free space on the fullest disk that holds the member's data or WAL.
    func leastRoom(for member: LiveMember) -> ByteCount? {
        topology.volumes(of: member.name).compactMap {
            room(for: $0, of: member.name.service, on: member.node)?.free
        }.min()
    }
}
