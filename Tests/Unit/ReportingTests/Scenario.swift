@testable import Core
import TestCluster

/// A cluster of three on two servers, and plans for it.
enum Scenario {
    static let topology: Topology = {
        Topology(
            desired: .small(
                "shop",
                on: [
                    Node(name: "hil-1", address: "10.0.0.1"),
                    Node(name: "hil-2", address: "10.0.0.2"),
                ]),
            members: [
                PlacedMember(
                    name: "postgres-1", node: "hil-1",
                    ports: MemberPorts(postgres: 5433, patroni: 8008)),
                PlacedMember(
                    name: "postgres-2", node: "hil-1",
                    ports: MemberPorts(postgres: 5434, patroni: 8009)),
                PlacedMember(
                    name: "postgres-4", node: "hil-2",
                    ports: MemberPorts(postgres: 5436, patroni: 8011)),
            ])
    }()

    static let image = ImageReference("ghcr.io/zalando/spilo-17:4.0-p3")
    static let imageChange = Cause.field(
        "image", from: "ghcr.io/zalando/spilo-17:4.0-p2", to: "ghcr.io/zalando/spilo-17:4.0-p3")

    static func step(
        _ id: StepID, _ action: Action, _ causes: [Cause], after: [StepID] = [],
        _ disruption: Disruption = .none, hazards: Set<Hazard> = [], title: String? = nil
    ) -> Step {
        Step(
            id: id, action: action, title: title, causes: causes, after: after,
            guards: [.clusterSettled],
            done: .commandSucceeded, limit: .seconds(600), disruption: disruption,
            hazards: hazards)
    }

    static func member(_ verb: Action.ContainerVerb, _ name: MemberName) -> Action {
        let node = topology.member(name)?.node ?? "hil-1"
        return .container(verb, ContainerAddress(name.service, on: node), .postgres(name))
    }

    /// An image bump of two members, with a new one.
    static let rolling = Plan(
        cluster: "shop",
        steps: [
            step("pull:hil-1", .pull(image, on: "hil-1"), [.missing("image is not on the node")]),
            step("pull:hil-2", .pull(image, on: "hil-2"), [.missing("image is not on the node")]),
            step(
                "add:postgres-4", Scenario.member(.create, "postgres-4"),
                [.missing("no container")],
                after: ["pull:hil-2"], title: "add replica"),
            step(
                "recreate:postgres-2", Scenario.member(.recreate, "postgres-2"),
                [imageChange, .field("environment.TZ", from: "", to: "UTC")],
                after: ["pull:hil-1", "add:postgres-4"], .replicaRestart),
            step(
                "switchover:postgres-1",
                .patroni(.switchover(from: "postgres-1", to: "postgres-2")),
                [.topology("leads and has to be recreated")], after: ["recreate:postgres-2"],
                .writePause),
            step(
                "recreate:postgres-1", Scenario.member(.recreate, "postgres-1"), [imageChange],
                after: ["switchover:postgres-1"], .replicaRestart),
        ])
}
