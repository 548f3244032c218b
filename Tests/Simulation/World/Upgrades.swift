@testable import Core
import Foundation

/// Major upgrades. The cutover runs on the server to its end, so only a power failure can leave a part of it.
extension World {
    /// Follows upgrade_cutover.py.
    mutating func upgrade(to version: Int, on node: NodeName) -> String? {
        guard let leader = dcs.leader, instances[leader]?.node == node,
            instances[leader]?.isLeading == true, hasQuorum(from: node),
            let key = key(of: leader), let old = data[key]
        else { return "this member no longer has the leader key" }
        guard old.identity.majorVersion != version else { return nil }
        sendLastRows(of: leader)
        let replicas = instances.keys.filter { $0 != leader }
        oracle.protect(replicas.compactMap(directory(of:)))
        convert(key, to: version)
        dcs.system = data[key]?.identity.system ?? dcs.system
        dcs.sync?.standbys = []
        instances[leader]?.restarts += 1
        for member in replicas { instances[member]?.activity = .failing }
        return nil
    }

    /// The power fails after the directories were exchanged, and before the commit.
    mutating func interruptUpgrade(to version: Int, on node: NodeName) {
        guard servers[node]?.isUp == false, let leader = dcs.leader, let key = key(of: leader),
            key.node == node, data[key]?.identity.majorVersion != version
        else { return }
        convert(key, to: version)
    }

    private mutating func convert(_ key: VolumeKey, to version: Int) {
        var identity = newSystem()
        identity.majorVersion = version
        data[key] = newDirectory(identity)
    }

    /// Follows replace_data.sh.
    mutating func reclone(_ member: MemberName, unlessOf version: Int) -> String? {
        guard instances[member] != nil, let key = key(of: member) else {
            return "the container is not running"
        }
        guard let directory = data[key], directory.identity.majorVersion != version else {
            return nil
        }
        if dcs.leader == member { oracle.note("S2: the leader's data is set aside", at: now) }
        moveAside(key)
        instances[member]?.activity = .idle
        return nil
    }

    /// Follows previous_data.sh.
    mutating func bringBack(_ task: BringBackData) -> String? {
        guard let key = key(of: task.member) else { return "No such container" }
        let marked = markedData[key]
        func isWanted(_ directory: DataDirectory) -> Bool {
            task.version.map { directory.identity.majorVersion == $0 } ?? (directory.id == marked)
        }
        if data[key].map(isWanted) != true {
            let index = dataAside.lastIndex { $0.aside?.key == key && isWanted($0) }
            guard let index else { return "the data no longer exists on this member" }
            var directory = dataAside.remove(at: index)
            if data[key]?.isUnused != true { moveAside(key) }
            log.place(directory.aside?.place, of: task.member)
            directory.aside = nil
            data[key] = directory
        }
        // After a restore, every member gets its data back, and `start` chooses among them.
        oracle.choice = nil
        if task.version != nil, let identity = data[key]?.identity {
            oracle.choose(task.member, with: identity)
        }
        return nil
    }

    /// Follows forget_aside.sh. The old data is only dispensable once every member has the leader's version.
    mutating func forgetAside(on node: NodeName) {
        let versions = Set(
            oracle.members(in: self).map { directory(of: $0)?.identity.majorVersion })
        if versions.count == 1 { oracle.protected = [] }
        dataAside.removeAll { $0.aside?.key.node == node }
    }

    mutating func moveAside(_ key: VolumeKey) {
        guard var directory = data[key] else { return }
        let member = MemberName(key.volume)
        directory.aside = DataDirectory.Aside(key: key, place: log.copies[member])
        dataAside.append(directory)
        data[key] = nil
        log.place(nil, of: member)
    }

    /// What previous_data.sh lists. The number of rows stands for the time of the last write.
    func directoryList(of member: MemberName) -> String {
        func line(_ kind: String, _ directory: DataDirectory, _ place: Log.Place?) -> String {
            let isMarked = key(of: member).flatMap { markedData[$0] } == directory.id
            return
                "\(kind) \(directory.identity.majorVersion) \(directory.identity.system) \(place?.rows ?? 0)"
                + " \(isMarked ? directory.identity.lineage : "-")\n"
        }
        let current = directory(of: member).map { line("current", $0, log.copies[member]) } ?? ""
        let aside = dataAside.filter { $0.aside?.key == key(of: member) }
        return current + aside.map { line("aside", $0, $0.aside?.place) }.joined() + "listed\n"
    }

    var upgradeSurvey: [UInt8] {
        let survey = UpgradeSurvey(
            bytes: 1 << 26, hasChecksums: true, isArchiving: false, logicalSlots: [],
            subscriptions: [], md5Roles: [], tablespaces: [], preparedTransactions: 0,
            databases: [],
            availableExtensions: [])
        return Array((try? JSONEncoder().encode(survey)) ?? Data())
    }
}
