@testable import Core
import TestCluster

/// Three servers as declared, `leader` leading.
func converged(
    replicas: Int = 2, leader: MemberName = "postgres-1", adjust: (inout Desired) -> Void = { _ in }
) throws -> World {
    var world = World.three(replicas: replicas, adjust: adjust)
    try world.observeConverged(leader: leader)
    return world
}

/// A declared cluster and servers that match it exactly, to be disturbed by a test.
struct World {
    var desired: Desired
    var observed = Observed()
    var secrets = Secrets([
        "patroni": Secret("s3cret-patroni"), "pooler": Secret("s3cret-pgbouncer"),
        "superuser": Secret("s3cret-super"), "replication": Secret("s3cret-standby"),
    ])

    init(_ desired: Desired) { self.desired = desired }

    /// Three servers with one member each, etcd and HAProxy on all.
    static func three(
        image: ImageReference = ImageReference("ghcr.io/zalando/spilo-17:4.0-p2"),
        replicas: Int = 2,
        adjust: (inout Desired) -> Void = { _ in }
    ) -> World {
        let nodes = (1...3).map { Node(name: NodeName("node-\($0)"), address: "10.0.0.1\($0)") }
        var desired = Desired.small("crm", on: nodes, etcd: 3, replicas: replicas)
        desired.secrets = ["superuser": .environment("A"), "replication": .environment("B")]
        desired.postgres.image = image
        desired.postgres.members = (1...3).map {
            PinnedMember(
                name: MemberName("postgres-\($0)"), node: NodeName("node-\($0)"),
                ports: MemberPorts(postgres: 5432, patroni: 8008))
        }
        desired.postgres.configuration = .object(["ttl": .int(30)])
        desired.components = Components(
            HAProxy(image: ImageReference("haproxy:3.0"), nodes: nodes.map(\.name)))
        adjust(&desired)
        var world = World(desired)
        world.observed = Observed(empty: desired.nodes)
        return world
    }

    /// Everything as declared, `leader` leading.
    mutating func observeConverged(leader: MemberName = "postgres-1") throws {
        observed = try Observed(matching: desired, secrets: secrets, leader: leader)
    }

    mutating func change(_ node: NodeName, _ edit: (inout ObservedNode) -> Void) {
        guard case .known(var shown) = observed.nodes[node] else { return }
        edit(&shown)
        observed.nodes[node] = .known(shown)
    }

    mutating func change(_ member: MemberName, _ edit: (inout PatroniMember) -> Void) {
        guard case .known(var shown) = observed.members[member] else { return }
        edit(&shown)
        observed.members[member] = .known(shown)
    }

    mutating func change(
        container service: ServiceName, on node: NodeName, _ edit: (inout ObservedContainer) -> Void
    ) {
        change(node) { shown in
            for index in shown.containers.indices where shown.containers[index].service == service {
                edit(&shown.containers[index])
            }
        }
    }

    /// `docker rm`: its volume stays.
    mutating func removeContainer(of member: MemberName, on node: NodeName) {
        change(node) { (node: inout ObservedNode) in
            node.containers.removeAll { $0.service == member.service }
        }
        (observed.members[member], observed.views[member]) = (nil, nil)
    }

    mutating func stopEtcd(_ number: Int, _ state: ContainerState = .exited) {
        let name = EtcdName("etcd-\(number)")
        change(container: name.service, on: NodeName("node-\((number - 1) % 3 + 1)")) {
            $0.state = state
        }
        observed.etcd[name] = .unreachable("refused")
    }

    /// All is stopped there, and the server is marked.
    mutating func rest(_ name: NodeName) {
        change(name) { (node: inout ObservedNode) in
            node.restsSince = 9_000
            for index in node.containers.indices { node.containers[index].state = .exited }
        }
        let number = name.rawValue.dropFirst("node-".count)
        for member in [MemberName("postgres-\(number)")] {
            observed.members[member] = .unreachable("refused")
            observed.views[member] = .unreachable("refused")
        }
        observed.etcd[EtcdName("etcd-\(number)")] = .unreachable("refused")
        observed.haproxy[name] = .unreachable("refused")
    }

    /// The member with this number leads etcd.
    mutating func lead(etcd number: UInt64) {
        for (name, reading) in observed.etcd {
            observed.etcd[name] = reading.map {
                var answer = $0
                answer.leaderID = number
                return answer
            }
        }
    }

    mutating func lose(_ node: NodeName, members: [MemberName], etcd: [EtcdName]) {
        let reason = "no route to host"
        observed.nodes[node] = .unreachable(reason)
        observed.haproxy[node] = .unreachable(reason)
        for member in members {
            observed.members[member] = .unreachable(reason)
            observed.views[member] = .unreachable(reason)
        }
        for member in etcd { observed.etcd[member] = .unreachable(reason) }
    }

    func look() throws -> Look {
        try Planner.propose(desired: desired, secrets: secrets, observed: observed)
    }

    func plan(for goal: Goal = .manifest) throws -> Plan {
        try Planner.propose(desired: desired, secrets: secrets, observed: observed, goal: goal)
            .plan
    }
}
