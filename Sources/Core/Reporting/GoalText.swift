extension Goal {
    /// What is so once it is reached, for people.
    package func told(in look: Look) -> String {
        let name = look.topology.desired.name
        switch self {
        case .manifest: return "\(name) matches the manifest"
        case .leader(let member): return "\(member) is the leader"
        case .successor: return look.leader.map { "\($0) is the leader" } ?? "there is no leader"
        case .restarted(let restarts):
            return "restarted: " + restarts.map(\.told).joined(separator: ", ")
        case .rebuilt(let member, _): return "\(member) has a new copy of the leader's data"
        case .etcdRebuilt(let member, _, _):
            return "\(member) has rejoined etcd with a new copy of its data"
        case .paused(true):
            return "Patroni is paused, so automatic failover is disabled; to resume it:"
                + " matriarch resume"
        case .paused(false): return "Patroni is not paused"
        case .inMaintenance(let node):
            return
                "no container of \(name) is running on \(node), so the server can be shut down now."
                + " When it is back: matriarch maintain … \(node) --done"
        case .working(let node):
            let place = "\(name)\(node.map { " on \($0)" } ?? "")"
            return look.hasAllRunning(on: node)
                ? "all containers of \(place) are running"
                    + (look.leader == nil
                        ? ", but there is no leader yet: see matriarch status" : "")
                : "no container of \(place) is stopped, but not all of them are running"
        case .stopped: return "\(name) is stopped; to start it: matriarch start"
        case .prepared: return "the servers of \(name) are ready; next: matriarch apply"
        case .certificatesRenewed: return "no certificate of \(name) is waiting to be renewed"
        case .destroyed(let removal): return removal.outcome(in: look)
        case .migration(let goal): return goal.outcome(in: look)
        case .upgradeUndone:
            let version = look.observed.leaderVersion.map(String.init) ?? "the old version"
            return
                "\(name) runs PostgreSQL \(version). Set postgres.version to \(version), or the next"
                + " apply upgrades again. Data that was replaced is kept in data.aside-… until you run"
                + " matriarch restore --forget --accept data-loss"
        case .sitePromoted: return "\(name) is the primary site"
        case .restoreUndone: return "the members of \(name) have their data from before the restore"
        case .etcdFounded:
            return "etcd has a quorum; to add its missing members: matriarch apply"
        case .restored(let restore) where restore.origin != nil:
            return "\(name) has \(restore.state)"
        case .restored(let restore):
            return
                "\(name) has \(restore.state); its previous data is kept in data.aside-… next to the"
                + " data directory until you run matriarch restore --forget --accept data-loss."
                + " To update roles and extensions, now run matriarch apply"
        case .recovered(let member, let chosen, let aside):
            let old = aside.union(chosen?.isCopied == true ? [member] : [])
            return "\(member) is the leader"
                + (old.isEmpty
                    ? ""
                    : "; the old data of \(old.sorted().map(\.rawValue).joined(separator: ", ")) is kept in"
                        + " data.aside-… next to the data directory until you run matriarch restore --forget --accept data-loss")
        }
    }
}

extension Goal.Restart {
    fileprivate var told: String {
        switch self {
        case .postgres(let name, _): name.rawValue
        case .container(let place, _): place.description
        }
    }
}

extension Look {
    fileprivate func hasAllRunning(on node: NodeName?) -> Bool {
        blueprint.containers.keys.filter { node == nil || $0.node == node }.allSatisfy {
            observed.nodes[$0.node]?.value?.container($0.service)?.state == .running
        }
    }
}
