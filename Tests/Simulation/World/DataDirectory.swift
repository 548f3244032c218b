@testable import Core

/// Which database a data directory holds. Replicas share the identity of the leader that they were cloned from.
struct DataIdentity: Hashable, Sendable {
    /// PostgreSQL's system identifier, which initdb assigns.
    var system = "7711251676128313387"
    var majorVersion = 17
    /// Distinguishes the histories of one system. Each restore begins a new one.
    var history = 0
    /// The folder of its backups in object storage.
    var lineage = "7711251676128313387"
    /// What the restore that produced it was asked for, as the archive program records that.
    var request: String?
    /// The lineages that it was restored from, the oldest first.
    var ancestors: [String] = []
}

/// A member's data directory.
struct DataDirectory: Sendable {
    /// Identifies this copy, also after it was set aside.
    var id = 0
    var identity = DataIdentity()
    /// Postgres cannot start from it.
    var isWrecked = false
    /// It has what the leader has not: it starts and never streams.
    var hasDiverged = false
    /// It led, and went down without a word.
    var needsRewind = false
    /// A restore has produced it, and no member has started with it yet.
    var isUnused = false
    /// Where it is kept, once it was set aside.
    var aside: Aside?

    struct Aside: Sendable {
        var key: VolumeKey
        var place: Log.Place?
    }
}

/// The operations that replace a member's data or the cluster's state in etcd.
enum DataOperation: Sendable {
    case setAside(SetDataAside)
    case restore(RestoreData)
    case ownTimeline(OwnTimeline)
    case forgetLeaders(system: String?)
    case foundEtcd(EtcdName)
    case upgrade(to: Int, on: NodeName)
    case reclone(MemberName, unlessOf: Int)
    case bringBack(BringBackData)
    case mark(MemberName)
    case forgetAside(on: NodeName)

    var told: String {
        switch self {
        case .setAside(let task): "set the data of \(task.member) aside"
        case .restore(let task): "restore \(task.member) to \(task.request)"
        case .ownTimeline(let task): "\(task.verb) the timeline of \(task.member)"
        case .forgetAside: "delete the data that was set aside"
        case .forgetLeaders: "clear the leader state"
        case .foundEtcd(let name): "make \(name) the only etcd member"
        case .upgrade(let version, _): "upgrade the leader to \(version)"
        case .reclone(let member, _): "clone \(member) again"
        case .mark(let member): "mark the data of \(member)"
        case .bringBack(let task): "bring back the old data of \(task.member)"
        }
    }
}

extension RestoreData {
    /// The line that the archive program records in the restored data.
    var request: String { "\(to.argument) \(from.argument ?? "")" }
}

extension World {
    func key(of member: MemberName) -> VolumeKey? {
        container(of: member).map { VolumeKey(node: $0.node, volume: member.rawValue) }
    }

    func directory(of member: MemberName) -> DataDirectory? { key(of: member).flatMap { data[$0] } }

    mutating func newDirectory(_ identity: DataIdentity) -> DataDirectory {
        lastDirectory += 1
        return DataDirectory(id: lastDirectory, identity: identity)
    }

    /// What initdb creates. The first system of a world has the identifier that the captured answers have.
    mutating func newSystem() -> DataIdentity {
        guard lastDirectory > 0 else { return DataIdentity() }
        let system = "\(7_722_000_000_000_000_000 + lastDirectory)"
        return DataIdentity(system: system, history: lastDirectory + 1, lineage: system)
    }

    /// - Returns: the error message of a command that fails.
    mutating func perform(_ operation: DataOperation) -> String? {
        dataRevision += 1
        switch operation {
        case .setAside(let task): return setAside(task)
        case .restore(let task): return restore(task)
        case .ownTimeline(let task): return ownTimeline(task)
        case .upgrade(let version, let node): return upgrade(to: version, on: node)
        case .reclone(let member, let version): return reclone(member, unlessOf: version)
        case .bringBack(let task): return bringBack(task)
        case .mark(let member):
            if let key = key(of: member), let directory = data[key], !directory.isUnused {
                markedData[key] = directory.id
            }
            return nil
        case .forgetAside(let node):
            forgetAside(on: node)
            return nil
        case .forgetLeaders(let system):
            guard hasQuorum else { return "context deadline exceeded" }
            if dcs.leader != nil { vacate() }
            (dcs.sync, dcs.isPaused, dcs.members) = (nil, false, Roster())
            if dcs.configuration?["pause"] != nil {
                dcs.configuration = dcs.configuration?.merged(
                    with: .object(["pause": .bool(false)]))
            }
            dcs.system = system ?? dcs.system
            // The next leader publishes the configuration that its data directory holds.
            if system != nil, !dcs.isInitialized { dcs.initialize() }
            return nil
        case .foundEtcd(let name):
            etcd.members.removeAll { $0.name != name.rawValue }
            return nil
        }
    }

    /// Follows set_aside.sh.
    private mutating func setAside(_ task: SetDataAside) -> String? {
        guard let key = key(of: task.member), let directory = data[key] else { return nil }
        let isLeftOver = task.restore != nil && directory.isUnused
        if isLeftOver, let restore = task.restore, restore.member == task.member,
            isDone(restore, in: directory)
        {
            return nil
        }
        guard instances[task.member] == nil else { return "its data is used by another container" }
        if !isLeftOver { moveAside(key) }
        data[key] = nil
        log.place(nil, of: task.member)
        return nil
    }

    private func isDone(_ task: RestoreData, in directory: DataDirectory) -> Bool {
        directory.isUnused && directory.identity.request == task.request
    }

    private mutating func restore(_ task: RestoreData) -> String? {
        guard let key = key(of: task.member) else { return "No such container" }
        if let directory = data[key] {
            guard isDone(task, in: directory) else { return "The data directory is not empty." }
            let name = lineageName(of: directory.identity.system)
            data[key]?.identity.lineage = name
            return nil
        }
        guard store.isUp else { return "The store cannot be reached." }
        guard let source = lineage(for: task.to, in: task.from) else {
            return "There is no backup."
        }
        var identity = source.identity
        identity.ancestors.append(identity.lineage)
        (identity.history, identity.request) = (lastDirectory + 1, task.request)
        identity.lineage = lineageName(of: identity.system)
        var directory = newDirectory(identity)
        directory.isUnused = true
        data[key] = directory
        log.place(archived[source.identity.lineage]?.place, of: task.member)
        oracle.choose(task.member, with: identity)
        return nil
    }

    private func lineageName(of system: String) -> String {
        "\(system)-" + Moments.text(of: clock).filter { $0 != "-" && $0 != ":" }
    }

    private mutating func ownTimeline(_ task: OwnTimeline) -> String? {
        guard let key = key(of: task.member), let directory = data[key], !directory.isWrecked else {
            return "There is no data."
        }
        guard task.verb == .begin else {
            return dcs.leader == task.member ? nil : "The data is not that of a leader."
        }
        if task.data.isCopied { dataAside.append(directory) }
        data[key]?.hasDiverged = false
        data[key]?.needsRewind = false
        oracle.choose(task.member, with: directory.identity)
        return nil
    }

    /// What data_copy.sh prints. Each branch of the log is a timeline, and each row is eight bytes of WAL.
    func dataCopy(of member: MemberName, in directory: DataDirectory?, from start: Int64?)
        -> [UInt8]
    {
        guard let directory else { return Array("empty\n".utf8) }
        guard !directory.isWrecked, let place = log.copies[member] else { return [] }
        func position(_ rows: Int) -> Int64 { 1 << 32 + Int64(rows) * 8 }
        let (end, forks) = (position(place.rows), log.ancestry(of: place))
        var lines = [
            "system \(directory.identity.system)", "timeline \(place.branch)",
            "end \(end.logPlace)",
        ]
        lines += forks.map { "branch \($0.branch) \(position($0.rows).logPlace)" }
        lines += (forks + [place]).map { "birth \($0.branch) promotion \($0.branch)" }
        if let start, start < end {
            lines += [
                "commits \((end - start) / 8)", "first 2026-11-18 11:06:40",
                "last 2026-11-18 11:06:41",
            ]
        }
        return Array(lines.joined(separator: "\n").utf8)
    }

    /// Every server is replaced by an empty one. Only the object storage survives.
    mutating func loseAllServers() {
        tell("all servers are lost")
        for node in nodes {
            let stamp = servers[node]?.stamp ?? 0
            servers[node] = Server(stamp: stamp + 1)
        }
        (data, dataAside, etcdData, instances) = ([:], [], [:], Roster())
        (etcd, dcs, log, oracle) = (EtcdCluster(), DCS(), Log(), Oracle())
    }

    /// While Patroni is paused, somebody promotes a replica, and clients write to both leaders.
    mutating func splitBrain() {
        guard let member = instances.names(where: \.isFollowing).last, let key = key(of: member)
        else { return }
        tell("\(member) is promoted beside the leader")
        dcs.isPaused = true
        dcs.configuration = dcs.configuration?.merged(with: .object(["pause": .bool(true)]))
        dcs.sync?.standbys.removeAll { $0 == member }
        instances[member]?.activity = .leading
        data[key]?.hasDiverged = true
        log.diverge(member, rows: 50)
    }

    /// The leader's data is destroyed, and the replicas are too far behind for Patroni to promote one.
    mutating func loseLeaderAheadOfReplicas() {
        for member in instances.names(where: \.isFollowing) {
            instances[member]?.isHeld = true
            instances[member]?.lag = 1 << 30
        }
        wreckTheLeader()
    }

    /// All etcd members but one lose their data.
    mutating func loseEtcdMajority() {
        for (name, node) in etcd.running.sorted(by: { $0.key < $1.key }).dropFirst() {
            etcdData[VolumeKey(node: node, volume: name.rawValue)] = nil
            servers[node]?.containers[name.service]?.isLooping = true
        }
    }
}
