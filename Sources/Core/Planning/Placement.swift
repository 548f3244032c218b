/// Which members there are to be, where, and which have to go.
///
/// Placement is sticky: what runs stays where it runs, and keeps its ports except for `PortResets`.
package struct Placement: Sendable {
    package var topology: Topology
    /// Live members that the manifest has no room for, in the order in which they go.
    package var leaving: [MemberName]
    /// Those of them that nobody else knows, on servers where no new member goes.
    var strangers: Set<MemberName>
    package var blockers: [Blocker]
    /// Those of them that stop whatever is asked for: servers contradict each other (S14).
    var disputes: [Blocker]

    package init(_ desired: Desired, _ observed: Observed) {
        let desired = desired.keepingAddresses(of: observed)
        var solver = PlacementSolver(desired, observed)
        solver.refuseClaims()
        disputes = solver.blockers
        solver.placePinned()
        solver.keepLive()
        solver.keepLost()
        solver.placeOnKeptData()
        solver.addMissing()
        topology = Topology(
            desired: desired, members: solver.placed.values.sorted { $0.name < $1.name },
            dataSources: desired.dataSources(of: solver.homes, observed))
        topology.removedKeys = solver.removedKeys
        leaving = solver.leaving
        strangers = solver.strangers
        blockers = solver.blockers + [desired.lastServerBlocker].compactMap(\.self)
    }
}

private struct PlacementSolver {
    let desired: Desired
    let observed: Observed
    let live: [MemberName: LiveMember]
    let others: OtherServersView
    let health: ClusterHealth
    let unknownNodes: [NodeName]
    let zones: [NodeName: String]
    var placed: [MemberName: PlacedMember] = [:]
    var leaving: [MemberName] = []
    var strangers: Set<MemberName> = []
    var blockers: [Blocker] = []
    let removedKeys: RemovedKeys
    private let resetPorts: [MemberName: MemberPorts]
    private var usedPorts: [NodeName: Set<UInt16>]

    init(_ desired: Desired, _ observed: Observed) {
        self.desired = desired
        self.observed = observed
        live = LiveMember.all(desired, observed)
        others = OtherServersView(desired, observed, live)
        health = ClusterHealth(observed)
        unknownNodes = desired.nodes.map(\.name).filter { observed.nodes[$0]?.value == nil }
        zones = desired.nodes.reduce(into: [:]) { $0[$1.name] = $1.zone }
        usedPorts = Self.takenPorts(desired, observed)
        removedKeys = RemovedKeys(desired, observed)
        resetPorts = PortResets.ports(
            of: live.values, desired, removed: removedKeys, taken: usedPorts)
        for member in live.values {
            for ports in [member.ports, resetPorts[member.name]].compactMap(\.self) {
                usedPorts[member.node, default: []].formUnion([ports.postgres, ports.patroni])
            }
        }
    }

    /// Host ports that are spoken for whatever members do.
    private static func takenPorts(
        _ desired: Desired, _ observed: Observed
    ) -> [NodeName: Set<UInt16>] {
        var taken = observed.nodes.mapValues { Set($0.value?.foreignPorts ?? []) }
        for container in desired.containers() {
            taken[container.address.node, default: []].formUnion(
                container.ports.compactMap(\.published?.host))
        }
        return taken
    }

    /// Where members are, or will be.
    var homes: [MemberName: NodeName] {
        live.mapValues(\.node).merging(placed.mapValues(\.node)) { $1 }
    }

    private func container(_ service: ServiceName, on node: NodeName) -> ObservedContainer? {
        observed.container(ContainerAddress(service, on: node))
    }

    /// S14: a container makes no member of its server, and takes no other server's name.
    mutating func refuseClaims() {
        for (name, claims) in LiveMember.claims(desired, observed).sorted(by: { $0.key < $1.key }) {
            let nodes = claims.map(\.node)
            if let stranger = nodes.first(where: { !desired.mayHoldMembers($0) }) {
                block(
                    code: .memberOutsideNodes, name.rawValue,
                    seen: "it has a container on \(stranger), which is not in postgres.nodes",
                    expected: "members on "
                        + desired.memberNodes.map(\.rawValue).joined(separator: ", ") + " only",
                    remedy:
                        "To keep the member there, add \(stranger) to postgres.nodes. To"
                        + " move it, add \(stranger) as well, pin a new member to another"
                        + " node, apply, and then remove \(stranger) again. If you do not"
                        + " know who created this container, first check whether"
                        + " \(stranger) is compromised."
                )
            } else if nodes.count > 1 {
                let names = nodes.map(\.rawValue).joined(separator: " and ")
                block(
                    code: .duplicateMember, name.rawValue,
                    seen: "\(names) both have a container for this member",
                    expected: "one server for each member",
                    remedy: wayOut(of: name, on: nodes)
                        + " If you do not know who created one of the containers, first"
                        + " check whether its server is compromised.")
            } else if let unseen = others.place(claims[0], among: unknownNodes) {
                block(
                    code: .serverUnreachable, name.rawValue,
                    seen: "\(nodes[0]) has a container for this member, but other servers list"
                        + " the member on \(unseen), which could not be checked",
                    expected: "one server for each member",
                    remedy: "Make \(unseen) reachable, then try again.")
            }
        }
    }

    /// Only what does not run may be removed: of two that run either may serve.
    private func wayOut(of name: MemberName, on nodes: [NodeName]) -> String {
        let down = nodes.filter {
            container(name.service, on: $0)?.state.isStopped == true
        }
        guard let spare = down.first, down.count < nodes.count else {
            // A compose file that was copied, with another hostname: each is a member of its own.
            let names = nodes.map { container(name.service, on: $0)?.patroniName.rawValue ?? "" }
            if !names.contains(""), Set(names).count == nodes.count {
                let members = nodes.enumerated().map { index, node in
                    let container = container(name.service, on: node)
                    // S14: people paste this, and a hostname is its server's word. Without one Patroni
                    // has a number of docker's.
                    let isName =
                        TextRule.name.isMet(by: names[index])
                        && container?.id.hasPrefix(names[index]) != true
                    return "\(isName ? names[index] : "\(name)-\(index + 1)"): { node: \(node),"
                        + " service: \(container?.composeService ?? name.service) }"
                }
                return "Do not stop either container: Patroni treats them as separate members."
                    + " Declare them under postgres.members:"
                    + " \(members.joined(separator: ", "))."
            }
            return "Run patronictl list to see which container is the cluster member. Keep that"
                + " container, stop the other, then try again."
        }
        let id = container(name.service, on: spare)?.id.prefix(12) ?? ""
        return "The container on \(spare) is not running. If it is not needed, remove it on that"
            + " server with docker rm \(id), which keeps its volume."
    }

    mutating func placePinned() {
        for pin in desired.postgres.members {
            if let existing = live[pin.name], existing.node != pin.node {
                block(
                    code: .memberCannotMove, pin.name.rawValue, seen: "it runs on \(existing.node)",
                    expected: "the member on \(pin.node), as pinned in the manifest",
                    remedy: "Add a member with a new name on \(pin.node), apply, then remove"
                        + " \(pin.name) from the manifest. An existing member cannot be moved"
                        + " to another server.")
            }
            let ports =
                pin.ports ?? resetPorts[pin.name] ?? live[pin.name]?.ports
                ?? freePorts(on: pin.node)
            place(PlacedMember(name: pin.name, node: pin.node, ports: ports, pin: pin))
        }
    }

    /// Fills the room that pins leave with live members: the leader and the healthy first, and one of
    /// each server before any second. What nobody else knows takes nobody's place, and none at all where
    /// no new member goes.
    mutating func keepLive() {
        let room = max(0, desired.postgres.memberCount - placed.count)
        let homes = desired.memberNodes
        var wanted: [Candidate] = []
        for member in live.values where placed[member.name] == nil {
            if others.tablesLack(member), !homes.contains(member.node) {
                strangers.insert(member.name)
            } else if !homes.contains(member.node), !unknownNodes.isEmpty, !others.know(member) {
                // Those who could tell may be the ones that were not seen.
                block(
                    code: .serverUnreachable, member.name.rawValue,
                    seen: "only \(member.node) lists this member, and "
                        + unknownNodes.map(\.rawValue).joined(separator: ", ")
                        + " could not be checked",
                    expected: "confirmation from a second server, because \(member.node) is not in"
                        + " postgres.nodes",
                    remedy: "Make the server reachable, then try again.")
            } else {
                wanted.append(
                    Candidate(member: member, rank: others.lack(member) ? 3 : rank(member)))
            }
        }
        wanted.sort { $0.precedes($1) }
        var seen: [NodeName: Int] = [:]
        for index in wanted.indices {
            wanted[index].number = seen[wanted[index].member.node, default: 0]
            seen[wanted[index].member.node, default: 0] += 1
        }
        wanted.sort { $0.precedes($1) }
        var inZone = placed.values.reduce(into: [:]) { $0[zones[$1.node], default: 0] += 1 }
        for index in wanted.indices where !zones.isEmpty {
            let zone = zones[wanted[index].member.node]
            wanted[index].numberInZone =
                2 * inZone[zone, default: 0]
                + (zone == desired.rollout.preferredZone ? 0 : 1)
            inZone[zone, default: 0] += 1
        }
        wanted.sort { $0.precedes($1) }
        for member in wanted.prefix(room).map(\.member) {
            let ports = resetPorts[member.name] ?? member.ports ?? freePorts(on: member.node)
            place(PlacedMember(name: member.name, node: member.node, ports: ports))
        }
        leaving = strangers.sorted() + wanted.dropFirst(room).map(\.member.name).reversed()
    }

    /// Somebody removed a container: its member comes back where its data is, by its own name. Its server's
    /// compose file has it still, and Patroni or a way in lists it there.
    mutating func keepLost() {
        guard placed.count < desired.postgres.memberCount else { return }
        let tables = Set(desired.components.listedMembers(observed).values.joined())
        let listed = tables.union(
            observed.views.values.flatMap { $0.value?.members.compactMap(LiveMember.server) ?? [] })
        for member in listed.sorted(by: { ($0.name, $0.host) < ($1.name, $1.host) }) {
            guard placed.count < desired.postgres.memberCount, placed[member.name] == nil,
                live[member.name] == nil, member.name.isPlain,
                let node = desired.nodes.first(where: { $0.advertisedAddress == member.host }),
                desired.memberNodes.contains(node.name),
                observed.nodes[node.name]?.value?.composeText?
                    .holds("\n  \"\(member.name)\":\n") == true
            else { continue }
            place(PlacedMember(name: member.name, node: node.name, ports: member.ports))
        }
    }

    /// After `destroy`, each member returns to the server that has its data, the newest member first.
    mutating func placeOnKeptData() {
        guard placed.count < desired.postgres.memberCount else { return }
        let kept = desired.memberNodes.flatMap { node in
            let server = observed.nodes[node]?.value
            let members =
                live.isEmpty || server?.keptData != nil ? server?.keptMembers(of: desired) : nil
            return (members ?? []).map {
                (member: $0, node: node, isNewest: $0.name.rawValue == server?.keptData?.newest)
            }
        }
        for (member, node, _) in kept.sorted(by: { $0.member.name < $1.member.name }).puttingLast({
            !$0.isNewest
        })
        where placed.count < desired.postgres.memberCount && placed[member.name] == nil
            && live[member.name] == nil && member.name.isPlain
        {
            place(
                PlacedMember(
                    name: member.name, node: node, ports: member.ports ?? freePorts(on: node)))
        }
    }

    private struct Candidate {
        var member: LiveMember
        var rank: Int
        /// Of those on its server.
        var number = 0
        /// Orders one member of each zone before any second, and the preferred zone first.
        var numberInZone = 0
        func precedes(_ other: Self) -> Bool {
            (rank, number, numberInZone, member.name) < (
                other.rank, other.number, other.numberInZone, other.member.name
            )
        }
    }

    private func rank(_ member: LiveMember) -> Int {
        switch health[member.name].state {
        case .leads: 0
        case .streams: 1
        case .unreachable where unknownNodes.contains(member.node): 1
        default: 2
        }
    }

    mutating func addMissing() {
        while placed.count < desired.postgres.memberCount {
            guard unknownNodes.isEmpty, let node = leastLoaded(among: desired.memberNodes) else {
                block(
                    code: .serverUnreachable, desired.name.rawValue,
                    seen: "\(unknownNodes.map(\.rawValue).joined(separator: ", "))"
                        + " could not be checked",
                    expected: "\(desired.postgres.memberCount) members",
                    remedy: "Make the server reachable, then try again. Members may already be"
                        + " running there.")
                return
            }
            place(PlacedMember(name: nextName(), node: node, ports: freePorts(on: node)))
        }
    }

    private func leastLoaded(among nodes: [NodeName]) -> NodeName? {
        let load = placed.values.reduce(into: [:]) { $0[$1.node, default: 0] += 1 }
        let zoneLoad = placed.values.reduce(into: [:]) { $0[zones[$1.node], default: 0] += 1 }
        // A server without a member comes first in any zone. Among equals, the preferred zone does.
        func rank(_ node: NodeName) -> (Int, Int, Int) {
            (
                load[node, default: 0], zoneLoad[zones[node], default: 0],
                zones[node] == desired.rollout.preferredZone ? 0 : 1
            )
        }
        return nodes.min { rank($0) < rank($1) }
    }

    /// The lowest number that no member has, live ones that leave included, nor a member's service.
    private func nextName() -> MemberName {
        let services = Set(
            desired.postgres.members.map(\.composeService)
                + desired.etcd.members.map(\.composeService))
        var number = 1
        while true {
            let name = MemberName("\(desired.postgres.memberPrefix)-\(number)")
            if placed[name] == nil, live[name] == nil, !health.listed.contains(name),
                !services.contains(name.service)
            {
                return name
            }
            number += 1
        }
    }

    /// Past the highest pair of the node's members, else where the manifest says that ports start.
    private func freePorts(on node: NodeName) -> MemberPorts {
        let taken = usedPorts[node] ?? []
        let neighbours =
            placed.values.filter { $0.node == node }.map(\.ports)
            + desired.postgres.members.filter { $0.node == node }.compactMap(\.ports)
        func free(_ kind: KeyPath<MemberPorts, UInt16>) -> UInt16 {
            let highest = neighbours.map { $0[keyPath: kind] }.max()
            return Self.free(
                from: highest.map { $0 &+ 1 } ?? desired.postgres.firstPorts[keyPath: kind], taken)
        }
        return MemberPorts(postgres: free(\.postgres), patroni: free(\.patroni))
    }

    private static func free(from start: UInt16, _ taken: Set<UInt16>) -> UInt16 {
        var port = max(start, 1)
        for _ in 0..<UInt16.max {
            if !taken.contains(port) { return port }
            port = port == .max ? 1024 : port + 1
        }
        return start
    }

    private mutating func block(
        code: ProblemCode, _ object: String, seen: String, expected: String, remedy: String
    ) {
        blockers.append(
            Blocker(object: object, seen: seen, expected: expected, remedy: remedy, code: code))
    }

    private mutating func place(_ member: PlacedMember) {
        placed[member.name] = member
        usedPorts[member.node, default: []].formUnion([member.ports.postgres, member.ports.patroni])
    }
}
