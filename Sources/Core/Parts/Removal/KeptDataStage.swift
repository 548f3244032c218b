/// Records the data that `destroy` keeps, and brings a cluster back from that data.
struct KeptDataStage: Stage {
    let draft: Draft

    private var desired: Desired { situation.desired }
    private var servers: [(name: NodeName, node: ObservedNode)] {
        desired.nodes.compactMap { node in situation.node(node.name).map { (node.name, $0) } }
    }
    private var records: [KeptData] { servers.compactMap(\.node.keptData) }

    /// Whether the members' data is what a `destroy` left, with or without a record.
    var isAfterDestroy: Bool {
        situation.live.isEmpty && (!records.isEmpty || servers.allSatisfy(\.node.hasOnlyVolumes))
    }

    /// The member that all records name as the newest.
    private var newest: MemberName? {
        Set(records.map(\.newest)).count == 1 ? records[0].newest.map { MemberName($0) } : nil
    }

    /// Whether members are created from kept data, also by an apply that continues an interrupted one.
    var isComingBack: Bool { isAfterDestroy || !records.isEmpty }

    /// Whether an interrupted apply has already created the member that has to lead.
    var hasFirstMember: Bool {
        !records.isEmpty
            && (newest ?? desired.rollout.preferredLeader).flatMap { situation.live[$0] } != nil
    }

    // MARK: - destroy

    /// - Parameter compared: the member with the newest data, if the cluster has no leader.
    /// - Returns: the steps that have to precede every removal.
    func record(newest compared: MemberName?) -> [StepID] {
        let usesTLS =
            situation.present.contains { $1.hasCertificates }
            || situation.present.isEmpty
                && servers.contains {
                    $1.composeText?.holds(ObservedContainer.certificatesLabel) == true
                }
        return servers.compactMap { name, node in
            guard !node.hasOnlyVolumes else { return nil }
            var record = KeptData(
                cluster: desired.name.rawValue, members: members(on: name, node), usesTLS: usesTLS)
            // An interrupted destroy has already removed containers, so its record knows more than the server shows.
            if let old = node.keptData {
                record.members =
                    old.members
                    + record.members.filter { !old.members.map(\.name).contains($0.name) }
                if situation.health.leader == nil { record.usesTLS = old.usesTLS }
            }
            record.version = situation.observed.leaderVersion ?? node.keptData?.version
            let isPartlyRemoved = draft.topology.members.contains { situation.live[$0.name] == nil }
            record.newest =
                (situation.health.leader ?? compared ?? (isPartlyRemoved ? newest : nil))?.rawValue
            return record == node.keptData ? nil : write(record, on: name, after: [])
        }
    }

    private func write(_ record: KeptData, on name: NodeName, after: [StepID]) -> StepID? {
        guard !record.members.isEmpty else { return nil }
        return draft.add(
            "record-kept-data:\(name)", .task(RecordKeptData(record: record, node: name)),
            because: [.topology("a later apply has to find the data")], after: after,
            done: .commandSucceeded, limit: .seconds(60))
    }

    private func members(on name: NodeName, _ node: ObservedNode) -> [KeptData.Member] {
        var ports: [ServiceName: [UInt16]] = [:]
        for member in desired.etcd.members where member.node == name {
            ports[member.name.service] = []
        }
        for member in draft.topology.members where member.node == name {
            ports[member.name.service] = [member.ports.postgres, member.ports.patroni]
        }
        for member in situation.live.values
        where member.node == name && ports[member.name.service] == nil {
            ports[member.name.service] = member.ports.map { [$0.postgres, $0.patroni] }
        }
        return ports.sorted { $0.key < $1.key }.map { service, ports in
            let source = draft.topology.dataSource(of: service).below(desired.project.directory)
            return KeptData.Member(name: service.rawValue, data: source.description, ports: ports)
        }.filter { $0.data.hasPrefix("/") || node.volumes.contains($0.data) }
    }

    /// Blocks a manifest that names the compose project of another cluster's kept data.
    func refuseOtherOwner() {
        for (name, node) in servers {
            guard let owner = node.keptData?.cluster, owner != desired.name.rawValue else {
                continue
            }
            draft.block(
                code: .clusterNameMismatch, name,
                seen:
                    "the project has the kept data of the cluster \(owner.cut(toBytes: 64).printable)",
                expected: "only data of \(desired.name)",
                remedy: "Use that cluster's manifest, or give \(desired.name) its own project.")
        }
    }

    // MARK: - apply

    /// Records data that has no record yet. Once the compose file exists, the data could no longer be recognized.
    func recordFoundData(on name: NodeName, _ node: ObservedNode, after: [StepID]) -> StepID? {
        guard isAfterDestroy, node.keptData == nil, !node.keptMembers(of: desired).isEmpty else {
            return nil
        }
        return write(
            KeptData(cluster: desired.name.rawValue, members: members(on: name, node)), on: name,
            after: after)
    }

    /// Blocks a manifest with which the cluster would not come back with its data.
    func refuse() {
        guard isAfterDestroy else { return }
        refuseOtherOwner()
        if let usesTLS = records.compactMap(\.usesTLS).first, usesTLS != (desired.tls != nil) {
            draft.block(
                code: usesTLS ? .tlsRemoved : .tlsNeedsEtcd, "etcd",
                seen: "its kept data was written \(usesTLS ? "with" : "without") TLS",
                expected: "the same setting until the cluster is running again",
                remedy: usesTLS
                    ? "Add the tls block again." : "Apply the manifest without tls first.")
        }
        if let kept = records.compactMap(\.version).first, let declared = desired.postgres.version,
            kept != declared
        {
            draft.block(
                code: .keptDataMisplaced, "postgres",
                seen:
                    "its kept data is from PostgreSQL \(kept), but postgres.version is \(declared)",
                expected: "the same version until the cluster is running again",
                remedy: "Apply the manifest with version \(kept) first.")
        }
        for (name, node) in servers {
            for service in node.keptData?.members.map({ ServiceName($0.name) })
                ?? node.keptMembers(of: desired).map(\.name.service)
            {
                let member = draft.topology.member(MemberName(service.rawValue))
                let planned = member?.node ?? draft.topology.node(of: EtcdName(service.rawValue))
                // A pin decides between two volumes of the same name.
                let isChosen =
                    node.keptData == nil && member?.pin != nil
                    && member.map(situation.hasData) == true
                if let planned, planned != name, !isChosen {
                    refuseMisplaced(
                        service,
                        "its kept data is on \(name), but it would be created on \(planned)")
                }
            }
        }
        if let newest, desired.rollout.preferredLeader == nil,
            situation.hasDataOfMembers
                || !servers.allSatisfy({ $1.keptMembers(of: desired).isEmpty }),
            draft.topology.member(newest) == nil
        {
            refuseMisplaced(
                newest.service, "it has the newest kept data, but the manifest has no such member")
        }
    }

    private func refuseMisplaced(_ member: ServiceName, _ seen: String) {
        draft.block(
            code: .keptDataMisplaced, member.rawValue.cut(toBytes: 64).printable, seen: seen,
            expected: "each member on the server that has its data",
            remedy:
                "Declare the members as they were before the destroy, and pin them under members if necessary."
                + " If the newest member is lost, name another one in rollout.preferredLeader."
        )
    }

    /// Creates the member with the newest data first. Patroni would otherwise promote whichever member starts first.
    func create(_ members: [PlacedMember], after: [StepID]) {
        let withData = members.filter { situation.hasData($0) }
        let copies = servers.flatMap { $1.keptMembers(of: desired) }.count
        let known = withData.first { $0.name == newest || max(copies, members.count) == 1 }?.name
        let first = known ?? withData.first { $0.name == desired.rollout.preferredLeader }?.name
        let doubt = Cause.topology(
            "a member with older data may become the leader, because the newest one is unknown or missing"
                + (first == nil
                    ? ". To choose the leader, set rollout.preferredLeader; see docs/change/destroy.md"
                    : ""))
        if records.allSatisfy({ $0.usesTLS == nil }) {
            draft.advise(
                code: .keptByDestroy,
                "it is not recorded whether the cluster used TLS. etcd starts only with the same tls setting as before the destroy"
            )
        }
        var order = ColdStart(draft: draft, after: after)
        order.start(members, first: first) { member, done, after in
            let mayLose = known == nil && (first == nil || first == member.name)
            let cause = Cause.missing(
                situation.hasData(member)
                    ? "destroy kept its data" : "\(member.name) does not exist")
            return draft.add(
                "create:\(member.name)", .member(.create, member),
                because: (mayLose ? [doubt] : []) + [cause], in: .creation,
                after: after,
                startsBy: first == nil || first == member.name ? .chosen : .comparison,
                done: done, hazards: mayLose ? [.dataLoss] : [])
        }
    }

    func removeRecords() {
        let path = KeptData.note.path
        draft.removeRecords(
            path,
            on: servers.filter { $1.files[path] != nil }.map(\.name)
                + draft.steps.compactMap { ($0.action.task as? RecordKeptData)?.node },
            because: "the record is obsolete once the members are running")
    }
}
