/// Disks that fill: by what is left of them, and by what Postgres is made to keep.
extension Concerns {
    func disks() {
        for node in situation.desired.nodes.map(\.name) {
            for room in DiskRoom.all(on: situation.node(node)) {
                guard let level = room.level else { continue }
                let size = room.size.map { " of \($0.rounded)" } ?? ""
                tell(
                    code: .diskSpaceLow, .disk, level, of: .server(node),
                    "\(node) has \(room.free.rounded)\(size) free \(room.place); \(end(of: room, on: node))",
                    remedy: "free up disk space on \(node), or enlarge the disk")
            }
        }
    }

    /// What happens once it is full. A leader goes on, and refuses each row. A replica and a member of etcd end.
    private func end(of room: DiskRoom, on node: NodeName) -> String {
        let topology = situation.topology
        let members = situation.live.filter { name, member in
            member.node == node && topology.has(name, on: room)
        }.keys.sorted()
        if let leader = health.leader, members.contains(leader) {
            return "writes will fail when the disk is full"
        }
        let all = situation.desired.etcd.members
        let etcd = all.filter {
            $0.node == node && topology.has([$0.name.rawValue], of: $0.name.service, on: room)
        }
        if !etcd.isEmpty, all.count - etcd.count <= all.count / 2 {
            return "when the disk is full, etcd will stop and writes will fail"
        }
        let names = members.isEmpty ? etcd.map(\.name.rawValue) : members.map(\.rawValue)
        return names.isEmpty
            ? "nothing can be stored there once the disk is full"
            : "\(names.joined(separator: ", ")) will stop when the disk is full"
    }

    /// Log that a member keeps, by whoever makes it do so, and when that fills its disk.
    func keptLog(of name: MemberName, _ activity: PostgresActivity) {
        for slot in [activity.idleSlot, activity.slowReader].compactMap(\.self)
        where slot.held >= DiskRoom.little && !isStandIn(slot, on: name) {
            // Who reads may catch up, and then the log is let go.
            let left = slot.isRead ? nil : timeLeft(name, growth: slot.growth)
            let text =
                slot.isRead
                ? "the consumer of the replication slot \(slot.name) is not keeping up with \(name)"
                : "the replication slot \(slot.name) on \(name) is inactive"
            tell(
                code: .slotRetainingWal, .slot, Self.level(left), of: .member(name.service),
                "\(text), so PostgreSQL retains \(slot.held.rounded) of WAL for it"
                    + Self.words(left),
                remedy: remedy(for: slot, of: name))
        }
        if activity.archiving != nil, let growth = activity.growth,
            let left = timeLeft(name, growth: growth), left < Self.soon
        {
            tell(
                code: .diskFillingWithWal, .disk, Self.level(left), of: .member(name.service),
                "\(name) is retaining WAL that cannot be archived" + Self.words(left),
                remedy: "fix WAL archiving, or free up disk space on the server that runs \(name)")
        }
    }

    /// On a replica nobody reads from a permanent slot: it follows the leader's, which counts.
    private func isStandIn(_ slot: PostgresActivity.IdleSlot, on member: MemberName) -> Bool {
        !slot.isRead && member != health.leader
            && PermanentSlots.all(in: observed.configuration?.value)[slot.name] != nil
    }

    private func remedy(
        for slot: PostgresActivity.IdleSlot, of member: MemberName
    ) -> String {
        let reader = situation.topology.members.first {
            observed.slotName(of: $0.name) == slot.name
        }
        let configuration = observed.configuration?.value
        let key = PermanentSlots.key(in: configuration)
        if let reader, situation.inMaintenance[reader.node] != nil {
            let end =
                "keep the slot, because \(reader.name) needs that WAL to catch up. When the maintenance"
                + " is finished, run: \(Maintenance.end(on: reader.node))"
            return MaintenanceSlots.names(in: configuration).contains(slot.name)
                ? end
                    + ". If the disk would fill up before then, set"
                    + " postgres.configuration.\(key).\(slot.name) to null and apply;"
                    + " \(reader.name) must then be rebuilt"
                : end
        }
        // Patroni keeps those of members on replicas, too, and makes them again.
        if !slot.isRead, member != health.leader, health.leader != nil {
            return
                "if the slot \(slot.name) is no longer needed on \(member), drop it: matriarch psql"
                + " --member \(member) -- -c \"SELECT pg_drop_replication_slot('\(slot.name)')\""
        }
        if let reader {
            return "find out why \(reader.name), which uses this slot, is lagging: matriarch logs"
                + " \(reader.name) --errors"
        }
        if slot.isRead { return "find out why the consumer of the slot \(slot.name) is behind" }
        // Patroni makes a permanent one again.
        return PermanentSlots.all(in: configuration)[slot.name] != nil
            ? "if the slot \(slot.name) is no longer needed, remove it from postgres.slots, set"
                + " postgres.configuration.\(key).\(slot.name) to null, and apply"
            : "if the slot \(slot.name) is no longer needed, open matriarch psql and run: SELECT"
                + " pg_drop_replication_slot('\(slot.name)')"
    }

    private static let soon: Int64 = 3 * 86_400

    private static func level(_ left: Int64?) -> Concern.Level {
        left.map { $0 < 4 * 3600 } == true ? .critical : .warning
    }

    private static func words(_ left: Int64?) -> String {
        left.map { "; the disk will be full in about \(Duration.rounded(seconds: $0))" } ?? ""
    }

    /// In seconds, if its log goes on to grow as it does.
    private func timeLeft(_ name: MemberName, growth: ByteCount) -> Int64? {
        guard growth.bytes > 0, let member = situation.live[name],
            let volume = situation.topology.volumes(of: name).last
        else { return nil }
        return situation.room(for: volume, of: name.service, on: member.node).map {
            $0.free.bytes / growth.bytes
        }
    }
}

/// What is left of one disk.
struct DiskRoom {
    /// `nil`: where docker keeps its data.
    var path: String?
    var free: ByteCount
    var size: ByteCount?
    var place: String { path.map { "in \($0)" } ?? "in Docker's data directory" }

    static func all(on node: ObservedNode?) -> [DiskRoom] {
        guard let node else { return [] }
        let disks = (node.disks ?? [:]).sorted { $0.key < $1.key }
        return (node.freeSpace.map { [DiskRoom(free: $0, size: node.diskSize)] } ?? [])
            + disks.map { DiskRoom(path: $0, free: $1.free, size: $1.size) }
    }

    /// Postgres needs a new file of its log at any moment, and does not start without room for it.
    static let logFile = ByteCount.mebibytes(16)

    /// A clone, an image or a burst of log may take this much.
    static let little = ByteCount.mebibytes(1024)

    /// By share. Of a small disk some GiB have to be free, and of a large one a part is enough. Of a tiny
    /// one that would be all of it.
    var level: Concern.Level? {
        func isBelow(_ share: Int64, _ least: Int64, _ most: Int64, ofTiny: Int64) -> Bool {
            let limit = min(max((size?.bytes ?? 0) / 100 * share, least << 30), most << 30)
            return free.bytes < min(limit, size.map { $0.bytes / 100 * ofTiny } ?? limit)
        }
        if isBelow(3, 1, 20, ofTiny: 10) { return .critical }
        return isBelow(10, 5, 100, ofTiny: 25) ? .warning : nil
    }
}
