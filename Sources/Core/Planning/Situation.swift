/// Everything that the stages of planning look at, gathered once. It never changes.
package final class Situation {
    let desired: Desired
    let topology: Topology
    let blueprint: Blueprint
    /// Each member as it is, judged once.
    let health: ClusterHealth
    let live: [MemberName: LiveMember]
    let leaving: [MemberName]
    let strangers: Set<MemberName>
    /// Servers in maintenance, which this plan leaves alone as if they had not been seen.
    let inMaintenance: [NodeName: Int64]
    /// What was seen on those servers, for reports.
    let resting: [NodeName: ObservedNode]
    let options: PlanOptions
    var accepted: Set<Hazard> { options.accepted }
    var keepsLeader: Bool { options.keepsLeader }
    /// Containers that are closed by this plan, as was accepted.
    let closing: [ContainerAddress: Exposure]
    let fingerprint: (@Sendable (ResolvedText) -> String)?
    /// Nodes of the manifest that could not be looked at.
    let unknownNodes: [NodeName]
    let containers: [ContainerAddress: Standing]
    /// Those that are as declared but for what they get while they run.
    let inPlace: [ContainerAddress: [FieldChange]]
    /// Those that count as declared, as an apply could not change what differs.
    let tried: [ContainerAddress: [FieldChange]]
    /// Such ones that are to be made once more.
    let repeated: Set<ContainerAddress>
    let movingMembers: MovingMembers

    /// How a declared container stands.
    enum Standing {
        /// Its node could not be looked at.
        case unknown(String)
        case absent
        /// There, with what differs (empty: as declared).
        case present(ObservedContainer, [FieldChange])
    }

    init(
        placement: Placement, blueprint: Blueprint, observed: Observed,
        inMaintenance: [NodeName: Int64] = [:], options: PlanOptions = PlanOptions(),
        closing: [ContainerAddress: Exposure] = [:],
        fingerprint: (@Sendable (ResolvedText) -> String)? = nil
    ) {
        self.options = options
        self.closing = closing
        self.fingerprint = fingerprint
        topology = placement.topology
        desired = topology.desired
        leaving = placement.leaving
        strangers = placement.strangers
        self.blueprint = blueprint
        self.inMaintenance = inMaintenance
        resting = observed.nodes.filter { inMaintenance[$0.key] != nil }.compactMapValues(\.value)
        live = LiveMember.all(desired, observed)
        let observed = observed.leavingAlone(inMaintenance)
        health = ClusterHealth(observed)
        unknownNodes = desired.nodes.map(\.name).filter { observed.nodes[$0]?.value == nil }
        var containers: [ContainerAddress: Standing] = [:]
        var inPlace: [ContainerAddress: [FieldChange]] = [:]
        var tried: [ContainerAddress: [FieldChange]] = [:]
        var repeated: Set<ContainerAddress> = []
        for (address, spec) in blueprint.containers {
            switch observed.nodes[address.node] {
            case nil: containers[address] = .unknown("was not checked")
            case .unreachable(let reason), .notObserved(let reason):
                containers[address] = .unknown(reason)
            case .known(let node):
                guard let container = node.container(address.service) else {
                    containers[address] = .absent
                    continue
                }
                let difference = ContainerDifference(
                    spec: spec, live: container, project: desired.project, key: observed.key,
                    isWithoutSecrets: blueprint.secrets == nil,
                    imageID: node.images[spec.image]?.id,
                    isOnSingleServer: desired.isSingleNode,
                    fenceProgram: desired.postgres.requiresFence
                        ? observed.activity?[MemberName(address.service.rawValue)]?.value?
                            .fenceProgram : nil,
                    removedKeys: topology.removedKeys
                )
                var changes = difference.changes
                if !changes.isEmpty, difference.wereTried(changes) {
                    if options.accepted.contains(.repeated) {
                        repeated.insert(address)
                    } else {
                        tried[address] = changes
                        changes = []
                    }
                }
                // One that does not serve has to start anyway, and its Patroni may be gone.
                let isInPlace =
                    difference.isInPlace(changes)
                    && (health[MemberName(address.service.rawValue)].serves
                        || !changes.contains(where: \.isOfEnvironment))
                if isInPlace { inPlace[address] = changes }
                containers[address] = .present(container, isInPlace ? [] : changes)
            }
        }
        self.containers = containers
        self.inPlace = inPlace
        self.tried = tried
        self.repeated = repeated
        movingMembers = MovingMembers(
            placement.topology, leader: health.leader, leaving: placement.leaving, observed,
            containers)
    }

    private(set) lazy var startOrder = StartOrder(self)
    private(set) lazy var budget = Budget(topology, observed)
    private(set) lazy var wantedConfiguration = topology.wantedConfiguration(observed)

    /// Containers that are as declared, or count as that.
    private(set) lazy var unchanged = containers.compactMapValues { standing in
        if case .present(let container, []) = standing { container } else { nil }
    }

    /// Containers that are there, with secrets that the plan is made without.
    var notCompared: [ContainerAddress] {
        containers.filter { address, standing in
            guard case .present = standing else { return false }
            return blueprint.spec(address)?.isWithheld == true
        }.keys.sorted()
    }

    /// What a step that writes these files carries for a review.
    func contents(_ paths: [String], on node: NodeName) -> [String: String] {
        contents(of: (blueprint.files[node] ?? []).filter { paths.contains($0.path) })
    }

    func contents(of files: [FileSpec]) -> [String: String] {
        guard let fingerprint else { return [:] }
        return files.reduce(into: [:]) { $0[$1.path] = fingerprint($1.content) }
    }

    /// The hazards that follow from what an action changes in a container, whichever stage plans it.
    func accepted(for action: Action) -> Set<Hazard> {
        var hazards: Set<Hazard> = []
        if let address = action.changedContainer, repeated.contains(address) {
            hazards.insert(.repeated)
        }
        guard case .container(let verb, let address, _) = action, let exposure = closing[address]
        else { return hazards }
        switch verb {
        case .recreate: hazards.insert(.closePorts)
        // Rules of access are loaded while it runs.
        case .reload where exposure.takesPlain: hazards.insert(.closePorts)
        default: break
        }
        return hazards
    }

    var observed: Observed { health.observed }
    var rollout: Rollout { desired.rollout }
    var maxLag: ByteCount { desired.rollout.maxLag }

    /// Members are there, every node was seen, and nobody says that it leads.
    var isLeaderless: Bool {
        !live.isEmpty && unknownNodes.isEmpty && health.leaders.isEmpty
    }

    /// The code of a problem that is caused by a pause, or by the lack of a single leader.
    var leaderCode: ProblemCode {
        health.leaders.count > 1 ? .splitBrain : health.isPaused ? .patroniPaused : .noLeader
    }

    /// For people: `node-2, node-3 could not be looked at`.
    var unseen: String {
        func list(_ nodes: [NodeName], _ state: String) -> String? {
            nodes.isEmpty ? nil : nodes.map(\.rawValue).joined(separator: ", ") + state
        }
        return [
            list(unknownNodes.filter { inMaintenance[$0] == nil }, " could not be checked"),
            list(
                leftAlone,
                leftAlone.count == 1 ? " is in maintenance" : " are in maintenance"),
        ].compactMap(\.self).joined(separator: ", and ")
    }

    /// What to do about the `unseen`.
    var unseenRemedy: String {
        let ends = leftAlone.map(Maintenance.end(on:)).joined(separator: ", and ")
        if leftAlone.count == unknownNodes.count {
            return "First end the maintenance: \(ends)."
        }
        return "Make the server reachable or remove it from the manifest, then try again."
            + (ends.isEmpty ? "" : " Also end the maintenance: \(ends).")
    }

    /// The code of a problem that is caused by the `unseen` servers.
    var unseenCode: ProblemCode {
        leftAlone.count == unknownNodes.count ? .serverInMaintenance : .serverUnreachable
    }

    private var leftAlone: [NodeName] { unknownNodes.filter { inMaintenance[$0] != nil } }

    func node(_ name: NodeName) -> ObservedNode? { observed.nodes[name]?.value }

    /// All that the project has on its servers, declared or not, in the manifest's order of these.
    var present: [(address: ContainerAddress, container: ObservedContainer)] {
        desired.nodes.map(\.name).flatMap { node in
            (self.node(node)?.containers ?? []).map { (ContainerAddress($0.service, on: node), $0) }
        }
    }

    func standing(_ address: ContainerAddress) -> Standing {
        containers[address] ?? .unknown("is not declared")
    }

    /// Declared containers in the order of their names.
    func addresses(where isIncluded: (ContainerRole) -> Bool) -> [ContainerAddress] {
        blueprint.containers.filter { isIncluded($0.value.role) }.keys.sorted()
    }
}

extension Observed {
    func container(_ address: ContainerAddress) -> ObservedContainer? {
        nodes[address.node]?.value?.container(address.service)
    }

    /// Its reason names the server.
    func server(_ name: NodeName) -> Reading<ObservedNode> {
        switch nodes[name] {
        case .known(let node): .known(node)
        case .unreachable(let reason): .unreachable("\(name) could not be checked: \(reason)")
        case .notObserved(let reason): .notObserved("\(name) was not checked: \(reason)")
        case nil: .notObserved("\(name) was not checked")
        }
    }
}

extension PlacedMember {
    var address: ContainerAddress { ContainerAddress(name.service, on: node) }
}
