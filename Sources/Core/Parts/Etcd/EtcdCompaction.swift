extension Draft {
    /// Patroni writes every few seconds. An etcd that keeps all of that is full after some months, and then nobody
    /// can write. Those that Matriarch makes compact their history.
    func tellOfEndlessEtcd() {
        guard situation.desired.etcd.environment[ObservedContainer.retention] == nil else { return }
        let endless = situation.desired.etcd.members.filter { member in
            let container = situation.unchanged[member.address]
            return container?.state == .running && container?.compactsEtcd == false
        }.map(\.name.rawValue).sorted()
        guard !endless.isEmpty else { return }
        let needsMove = situation.desired.etcd.members.contains { member in
            situation.unchanged[member.address].map { DataPlace.etcdMount(of: $0) == nil } == true
        }
        advise(
            code: .etcdCompactionDisabled,
            "automatic compaction is disabled on \(endless.joined(separator: ", ")). etcd's"
                + " database will grow until it is full, and writes will then fail. Set environment: {"
                + " \(ObservedContainer.retention): 1h } under etcd, and apply"
                + (needsMove
                    ? ". That recreates the containers, so first make each one's data directory a mount"
                        + " that ETCD_DATA_DIR names" : "")
                + (situation.desired.etcd.members.count < 3
                    ? ". This requires --accept outage, so choose a time with little traffic" : ""))
    }
}

extension ObservedContainer {
    fileprivate static let retention = "ETCD_AUTO_COMPACTION_RETENTION"

    /// As far as its variables and its options tell.
    var compactsEtcd: Bool {
        if let retention = variable(Self.retention) {
            return !["", "0"].contains(retention.reveal())
        }
        let options = ["--auto-compaction-retention", "--config-file"]
        return environment["ETCD_CONFIG_FILE"] != nil
            || command?.contains { word in
                ObservedText.isDigest(word) || options.contains(where: word.hasPrefix)
            } == true
    }
}
