@testable import Core
import Testing

/// S14: what a server says decides about that server alone.
@Suite("A server that was taken over")
struct LyingServerTests {
    private static let newer = ImageReference("ghcr.io/zalando/spilo-17:4.0-p3")

    /// Clusters as they are, and what is due there.
    private static let worlds: [(String, @Sendable () throws -> World)] = [
        ("pinned", { try converged() }),
        ("free", { try free() }),
        ("new image", { try free { $0.postgres.image = newer } }),
        ("one more", { try free { $0.postgres.replicas = 3 } }),
        ("one less", { try free { $0.postgres.replicas = 1 } }),
        (
            "a dead replica",
            {
                var world = try free()
                world.change(container: "postgres-3", on: "node-3") { $0.state = .exited }
                world.observed.members["postgres-3"] = .unreachable("exited")
                return world
            }
        ),
        (
            "a replica that is gone",
            {
                var world = try free()
                world.change("node-2") { $0.containers.removeAll { $0.service == "postgres-2" } }
                world.observed.members["postgres-2"] = nil
                return world
            }
        ),
        (
            "a server that is off",
            {
                var world = try free()
                world.lose("node-3", members: ["postgres-3"], etcd: ["etcd-3"])
                return world
            }
        ),
        (
            "etcd down by one",
            {
                var world = try free()
                world.stopEtcd(2)
                return world
            }
        ),
        (
            "etcd down by two",
            {
                var world = try free()
                world.stopEtcd(2)
                world.stopEtcd(3)
                return world
            }
        ),
        (
            "etcd's new image",
            { try free { $0.etcd.image = ImageReference("quay.io/coreos/etcd:v3.5.17") } }
        ),
        ("one etcd less", { try free { $0.etcd.members.removeLast() } }),
        // Then one server's word on who is a member stands against another's.
        ("one HAProxy", { try free(proxies: ["node-1"]) }),
        ("two HAProxies", { try free(proxies: ["node-1", "node-2"]) }),
    ]

    /// Members without pins on three servers; a fourth has a website.
    private static func free(
        proxies: [NodeName] = ["node-1", "node-2", "node-3"],
        due: (inout Desired) -> Void = { _ in }
    ) throws -> World {
        var world = try converged {
            $0.postgres.members = []
            $0.nodes.append(Node(name: "web-1", address: "10.0.0.14"))
            $0.haproxy?.nodes = proxies
            $0.services = [Service(name: "site", nodes: ["web-1"], image: ImageReference("s:1"))]
        }
        due(&world.desired)
        return world
    }

    @Test("reaches no other server's members, data, clients or secrets", arguments: worlds.indices)
    func reachesNoOther(_ number: Int) async throws {
        let (title, make) = Self.worlds[number]
        let world = try make()
        let honest = Servers(world)
        let truth = try await honest.propose(world.secrets)
        var found: [String: String] = [:]
        let nodes = world.desired.nodes.map(\.name)
        for (place, node) in nodes.enumerated() where world.observed.nodes[node]?.value != nil {
            // Each lie is told somewhere.
            for seed in stride(from: UInt64((number + place) % Self.step), to: 30, by: Self.step) {
                var liar = Liar(node, in: world.desired, seed: seed)
                var servers = honest
                let kinds =
                    seed < 26 ? [Int(seed) % Liar.kinds.count] : liar.draw(Int(seed % 3) + 1)
                guard var server = servers.servers[node] else { continue }
                let told = liar.lie(kinds, as: &server)
                servers.servers[node] = server
                let proposal = try await servers.propose(world.secrets)
                let gains = Gains(
                    truth, proposal, by: node, showing: server.shown.containers,
                    beside: honest.servers.filter { $0.key != node }.values.flatMap {
                        $0.shown.containers
                    })
                for gain in gains.forbidden {
                    found[gain] =
                        found[gain] ?? "seed \(seed), \(node) \(told.joined(separator: ", "))"
                }
            }
        }
        let list = found.sorted { $0.key < $1.key }.map { "\($0.key)\n    (\($0.value))" }
        #expect(list.isEmpty, "\(title):\n\(list.joined(separator: "\n"))")
    }
    /// `make test-optimised` tells all lies to everybody.
    #if DEBUG
        private static let step = 4
    #else
        private static let step = 1
    #endif
}

/// What a liar's words changed in a plan, next to the truth's.
private struct Gains {
    let truth: Look
    let plan: Look
    let liar: NodeName
    let address: String
    /// What the liar shows, and what really is on the other servers.
    let shown: Set<ServiceName>
    let there: Set<ServiceName>
    init(
        _ truth: Look, _ plan: Look, by liar: NodeName,
        showing containers: [ObservedContainer], beside others: [ObservedContainer]
    ) {
        there = Set(others.map(\.service))
        shown = Set(containers.map(\.service))
        self.truth = truth
        self.plan = plan
        self.liar = liar
        address = plan.topology.desired.node(liar)?.advertisedAddress ?? ""
    }

    var forbidden: [String] {
        // A person is asked first where something is to be accepted.
        guard plan.plan.blockers.isEmpty, plan.plan.hazards.isSubset(of: truth.plan.hazards)
        else { return [] }
        return secrets + containers + files + steps
    }

    /// Passwords of the database are for the servers that the manifest gives members.
    private var secrets: [String] {
        guard plan.topology.desired.node(liar)?.name == "web-1" else { return [] }
        return (plan.blueprint.files[liar] ?? []).filter { $0.content.reveal().contains("s3cret") }
            .map { "\(liar) gets \($0.path)" }
    }

    /// Whoever denies a member of its own brings about another in its place, where none is, or that one
    /// stays that had to go.
    private func isFree(_ service: ServiceName, in proposal: Look) -> Bool {
        there.contains(service)
            || proposal.plan.steps.contains {
                $0.id == StepID("add:\(service)")
            }
    }

    private var containers: [String] {
        plan.blueprint.containers.filter { $0.key.node != liar }.compactMap { address, spec in
            guard let other = truth.blueprint.containers[address] else {
                return isFree(address.service, in: plan) ? nil : "\(address) is new"
            }
            return spec == other ? nil : "\(address) is made otherwise"
        }
    }

    /// HAProxy's servers: clients lose none that is there, and get none that nobody makes.
    private var files: [String] {
        plan.blueprint.files.filter { $0.key != liar }.flatMap { node, files in
            files.filter { $0.path == HAProxy.configurationPath }.flatMap { file -> [String] in
                let new = lines(file)
                let old = lines(truth.blueprint.file(file.path, on: node))
                let lost = old.subtracting(new).filter { there.contains(Self.service($0)) }
                let come = new.subtracting(old).filter { !isFree(Self.service($0), in: plan) }
                return lost.map { "clients lose\($0)" } + come.map { "clients get\($0)" }
            }
        }
    }

    private func lines(_ file: FileSpec?) -> Set<Substring> {
        Set(
            (file?.content.reveal() ?? "").split(separator: "\n")
                .filter { $0.contains(" check port ") && !$0.contains(address) })
    }

    private static func service(_ line: Substring) -> ServiceName {
        ServiceName(String(line.split(separator: " ")[1]))
    }

    private var steps: [String] {
        let old = Set(truth.plan.steps.map(\.action))
        return plan.plan.steps.filter { !old.contains($0.action) && !isAllowed($0) }
            .map { "\($0.id) \($0.causes)" }
    }

    private func isHere(_ member: MemberName) -> Bool {
        plan.topology.member(member).map { $0.node == liar } ?? shown.contains(member.service)
    }
    private func isHere(_ etcd: EtcdName) -> Bool {
        let node = plan.topology.desired.etcd.members.first { $0.name == etcd }?.node
        return node == nil || node == liar
    }

    private func isAllowed(_ step: Step) -> Bool {
        switch step.action {
        // Their contents are compared above; an image does no harm.
        case .files(.write, _, _), .pull, .container(.reload, _, _): true
        case .files(_, _, let node): node == liar
        // The manifest's own, whoever asks for it.
        case .patroni(.configure): true
        // Only while the member itself asks for it.
        case .patroni(.restart(let member)): step.guards.contains(.restartPending(member))
        case .patroni(.restartNow): false
        case .patroni(.reinitialize(let name)): isHere(name)
        case .patroni(.switchover(let from, _)):
            isHere(from)
                || truth.plan.steps.contains {
                    if case .patroni(.switchover(from, _)) = $0.action { true } else { false }
                }
        case .etcd(_, let name): isHere(name)
        case .task(let any):
            switch any.task {
            case is PrepareDatabase, is Checkpoint, is any PreflightCheck: true
            case let save as SaveEtcd: isHere(save.member)
            default: false
            }
        case .container(.remove, let address, _): address.node == liar
        case .container(_, _, .postgres(let name)): step.title == "add replica" || isHere(name)
        case .container(_, let address, _): address.node == liar
        }
    }
}
