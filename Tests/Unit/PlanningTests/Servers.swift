@testable import Core

/// What each server says when it is asked, so that one of them can say something else. The observer
/// asks them as it asks real ones, and decides whose word counts.
struct Servers: NodeReader, WebReader, AnswerParser {
    var desired: Desired
    var servers: [NodeName: Server] = [:]

    struct Server {
        var node: Reading<ObservedNode>
        /// By the service of the container that answers.
        var patroni: [ServiceName: Patroni] = [:]
        var etcd: [ServiceName: ObservedEtcd] = [:]
        var proxy: [ProxyServer] = []

        var shown: ObservedNode {
            get { node.value ?? ObservedNode() }
            set { node = .known(newValue) }
        }
    }

    struct Patroni {
        var own: PatroniMember
        var view: ClusterView
        var configuration: JSONValue = .object([:])
        var history: [LeaderTerm] = []
        /// By which it knows itself; `nil`: its service's.
        var name: MemberName?
    }

    /// Everybody says what the world's readings say.
    init(_ world: World) {
        desired = world.desired
        for (name, reading) in world.observed.nodes {
            var server = Server(node: reading)
            for container in reading.value?.containers ?? [] {
                let service = container.service
                if let own = world.observed.members[MemberName(service.rawValue)]?.value,
                    let view = world.observed.views[MemberName(service.rawValue)]?.value
                {
                    server.patroni[service] = Patroni(
                        own: own, view: Self.placed(view, world),
                        configuration: world.observed.configuration?.value ?? .object([:]),
                        history: world.observed.history?.value ?? [])
                }
                server.etcd[service] = world.observed.etcd[EtcdName(service.rawValue)]?.value
            }
            server.proxy = world.observed.haproxy[name]?.value ?? []
            servers[name] = server
        }
    }

    func propose(_ secrets: Secrets) async throws -> Look {
        let observed = await Observer(of: desired, nodes: self, web: self, parser: self).observe()
        return try Planner.propose(
            desired: desired, secrets: secrets, observed: observed,
            fingerprint: { $0.reveal() })
    }

    /// Members with the places that Patroni lists them at.
    private static func placed(_ view: ClusterView, _ world: World) -> ClusterView {
        var view = view
        for index in view.members.indices {
            let service = view.members[index].name.service
            for node in world.desired.nodes {
                let ports = world.observed.nodes[node.name]?.value?.container(service)?.ports ?? []
                guard let postgres = ports.first(where: { $0.container == 5432 })?.host,
                    let patroni = ports.first(where: { $0.container == 8008 })?.host
                else { continue }
                view.members[index].host = node.advertisedAddress
                view.members[index].port = Int(postgres)
                view.members[index].apiURL = "http://\(node.advertisedAddress):\(patroni)/patroni"
            }
        }
        return view
    }

    // MARK: - As they are asked

    func ask(_ query: Query, on node: NodeName) async throws(NoAnswer) -> CommandResult {
        guard let server = servers[node] else { throw .unreachable("no such server") }
        if case .unreachable(let reason) = server.node { throw .unreachable(reason) }
        return CommandResult(status: .exited(0))
    }

    func node(
        _ name: NodeName, _ result: CommandResult, for request: ProbeRequest
    ) throws(ProbeFailure) -> ObservedNode { servers[name]?.shown ?? ObservedNode() }

    func get(_ url: WebAddress, limit: Duration) async throws(NoAnswer) -> WebAnswer {
        guard let server = servers[url.node], case .known(let node) = server.node,
            let container = node.containers.first(where: { container in
                container.state == .running
                    && (container.address == url.host
                        || container.ports.contains { $0.host == url.port })
            })
        else { throw .unreachable("connection refused") }
        return WebAnswer(status: 200, body: Array("\(url.node) \(container.service)".utf8))
    }

    func web(_ answer: WebAnswer, to question: WebQuestion) throws -> any Sendable {
        let words = String(decoding: answer.body, as: UTF8.self).split(separator: " ")
        let server = servers[NodeName(String(words[0]))]
        let service = ServiceName(String(words[1]))
        let patroni = server?.patroni[service]
        let etcd = server?.etcd[service]
        let content: (any Sendable)? =
            switch question.address.path {
            case Pages.member.path:
                patroni.map {
                    PatroniAnswer.Own(
                        name: $0.name ?? MemberName(service.rawValue), member: $0.own)
                }
            case Pages.cluster.path: patroni?.view
            case Pages.history.path: patroni?.history
            case Pages.configuration.path: patroni?.configuration
            case Pages.etcdHealth.path: etcd?.isHealthy
            case Pages.etcdMembers.path: etcd?.members
            case Pages.etcdStatus.path:
                etcd.map { EtcdAnswer.Status(memberID: $0.memberID, leaderID: $0.leaderID) }
            default:
                service == HAProxy.service
                    ? JSONValue.array((server?.proxy ?? []).map(\.json)) : nil
            }
        guard let content else {
            throw AnswerProblem(asked: "it", seen: "another service", expected: "an answer")
        }
        return content
    }
}
