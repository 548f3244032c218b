/// A part with a key of its own in the manifest.
///
/// One type in a folder of its own says all there is to know of it, and `Components.known` registers it
/// with one line. It has a container on each of its nodes (`Component`), or none: rules, certificates.
package protocol DeclaredPart: Part {
    /// The key in the manifest; a component's service in compose, too.
    static var service: ServiceName { get }
    /// What people call it.
    static var title: String { get }
    /// What it is for, in a sentence for editors.
    static var summary: String { get }
    static var keys: [Key] { get }
    /// Every file that it ever writes, and where people keep such a file by hand.
    static var paths: [String] { get }
    /// The files among `paths` whose contents depend only on Matriarch's version.
    static var programs: [String: String] { get }

    /// The kinds of the components that its block declares. They have no manifest keys of their own.
    static var componentKinds: [any Component.Type] { get }

    init(_ view: View)
    /// The components that its block declares, on the servers that follow from the rest of the manifest.
    func components(in desired: Desired) -> [any Component]
    /// Files beside the manifest that it reads, by their names among its `secretNames`. Everybody may read them.
    var publicFiles: [SecretName: String] { get }
    func nodes(in desired: Desired) -> [NodeName]
    /// What it adds to a container, its own or any other: mounts, a health check, labels.
    func add(to container: inout ContainerSpec, in topology: Topology)
    /// Variables that it adds, also with secrets. What the manifest names itself stays as it is there.
    func variables(for container: ContainerSpec) -> [String: Template]
    /// What it asks of Postgres. The manifest's own settings win.
    func add(to postgres: inout Postgres)
    /// - Parameter secrets: `nil` for a plan without them: a file that has one is withheld.
    func files(_ topology: Topology, _ secrets: Secrets?) -> [FileSpec]
    /// Whether one of its `paths` stays that is not among its `files`: steps of its own write it.
    /// - Parameter kept: containers that stay there, though the manifest does not declare them.
    func keeps(
        _ path: String, on node: NodeName, beside kept: Set<ServiceName>, _ topology: Topology
    ) -> Bool
    /// SQL that makes what it needs in the manifest's database, where that is missing. It has no secrets, runs
    /// as superuser on the leader, and runs again once it changes.
    func statements(_ topology: Topology) -> String
    /// Roles that it logs in as, which `statements` make, and the secrets that are their passwords. A secret that
    /// the manifest lacks is made from the superuser's.
    static var roles: [String: SecretName] { get }
    /// What is held while a step acts: clients wait at a pooler during a switchover.
    /// - Parameter disruption: what the action costs users.
    func holds(
        during action: Action, costing disruption: Disruption, _ topology: Topology
    ) -> [Hold]
    /// What it is asked, to see whether it works.
    var question: ComponentQuestion? { get }
    /// Reads its state on a server. Previews run this even if the part is not declared, because an edit may add it.
    static func serverInspection(of project: Project) -> Inspection<JSONValue>?
    /// What shows that it runs with another configuration than the declared one.
    func outdated(_ answer: JSONValue, on node: NodeName, _ topology: Topology) -> Sentence?
    /// What has to be accepted before it loads the declared files in place of those on this server.
    func hazardsOfReload(on node: ObservedNode) -> Set<Hazard>
    /// What keeps it from working: `has no server to write to`.
    func trouble(_ answer: JSONValue, on node: NodeName) -> String?
    /// Steps besides those for its containers and its files. Also asked where it is not declared, for what
    /// is left of it.
    static func plan(_ draft: Draft, at moment: PlanMoment)
    /// What a recovery ends with, once the steps `after` have brought the data of `leader` back.
    static func completeRecovery(_ draft: Draft, of leader: PlacedMember, after: [StepID])
    /// What somebody has to see to, besides its containers and its `trouble`.
    func tell(_ concerns: Concerns)
    /// What it promises to whoever relies on it, by what was seen.
    func promises(_ look: Look) -> [Promise]
    /// Promises that `verify` has to try on a server, by their names.
    func trials(_ look: Look) -> [Trial: Question<Promise>]
    /// Its line in `status`, where it has no container.
    func fact(_ look: Look) -> String?
    /// Its block of the manifest, from what runs on servers; the draft is told what that leaves out.
    static func imported(from draft: inout ManifestDraft) -> ManifestTree.Field?
}

extension DeclaredPart {
    package static var paths: [String] { [] }
    package static var componentKinds: [any Component.Type] { [] }
    package func components(in _: Desired) -> [any Component] { [] }
    package static var programs: [String: String] { [:] }
    package static func serverInspection(of _: Project) -> Inspection<JSONValue>? { nil }
    package func containers(of _: [PlacedMember], in _: Desired) -> [DeclaredContainer] { [] }
    package var secretNames: Set<SecretName> { [] }
    package var publicFiles: [SecretName: String] { [:] }
    package func keeps(_: String, on _: NodeName, beside _: Set<ServiceName>, _: Topology) -> Bool {
        false
    }
    package func nodes(in desired: Desired) -> [NodeName] { desired.nodes.map(\.name) }
    package func add(to container: inout ContainerSpec, in topology: Topology) {}
    package func variables(for container: ContainerSpec) -> [String: Template] { [:] }
    package func add(to postgres: inout Postgres) {}
    package func files(_ topology: Topology, _ secrets: Secrets?) -> [FileSpec] { [] }
    package func statements(_ topology: Topology) -> String { "" }
    package static var roles: [String: SecretName] { [:] }
    package func holds(
        during action: Action, costing disruption: Disruption, _ topology: Topology
    ) -> [Hold] { [] }
    package var question: ComponentQuestion? { nil }
    package func outdated(
        _ answer: JSONValue, on node: NodeName, _ topology: Topology
    ) -> Sentence? { nil }
    package func hazardsOfReload(on node: ObservedNode) -> Set<Hazard> { [] }
    package func trouble(_ answer: JSONValue, on node: NodeName) -> String? { nil }
    package static func plan(_ draft: Draft, at moment: PlanMoment) {}
    package static func completeRecovery(
        _ draft: Draft, of leader: PlacedMember, after: [StepID]
    ) {}
    package func tell(_ concerns: Concerns) {}
    package func promises(_ look: Look) -> [Promise] { [] }
    package func trials(_ look: Look) -> [Trial: Question<Promise>] { [:] }
    package func fact(_ look: Look) -> String? { nil }
    package static func imported(from draft: inout ManifestDraft) -> ManifestTree.Field? { nil }

    var service: ServiceName { Self.service }
    func addresses(in desired: Desired) -> [ContainerAddress] {
        nodes(in: desired).map { ContainerAddress(service, on: $0) }
    }
}

/// When a part adds its steps to a plan.
package enum PlanMoment: Sendable {
    /// The servers have their files and images.
    case beforeContainers
    /// etcd and Postgres are as declared. Components and services come next.
    case afterMembers
    /// What left the manifest is gone, too.
    case last
}

/// A container of one kind on each of its nodes.
package protocol Component: DeclaredPart {
    /// Clients come through it: one at a time goes down, and the last one is not removed in silence.
    static var isWayIn: Bool { get }
    /// Whether it runs wherever other containers do. Its servers then decide nothing about members or the network.
    static var followsOthers: Bool { get }
    /// What it adds to a server's memory budget.
    static var memory: ByteCount { get }
    /// How long a running one may take to stop, where it would wait for its last sessions.
    static var patience: Duration? { get }
    /// What its container runs. That tells it from a service of the same name, which people may have had before
    /// there was this part. `nil`: no service may have its name.
    static var program: [String]? { get }

    /// - Parameter block: what `keys` need not name.
    init(_ block: Block, _ view: View)
    var image: ImageReference { get }
    var nodes: [NodeName] { get }
    var environment: [String: Template] { get }
    var resources: Resources { get }
    /// Published as they are inside of the container.
    var ports: [ComponentPort] { get }
    /// How services on a node reach the database through it.
    func database(from node: NodeName, _ nodes: [NodeName: Node], _ name: String)
        -> DatabaseEndpoint?
    /// Where services on a node may wait while the lead moves.
    func pool(from node: NodeName, _ nodes: [NodeName: Node]) -> Endpoint?
    /// Where its container on a node forwards clients to, if that is another component.
    func upstream(from node: NodeName, in desired: Desired) -> Upstream?
    /// Whether its declared configuration serves clients at other ports than the file on this server does.
    func reassignsPorts(on node: NodeName, _ situation: Situation) -> Bool
    /// A more patient form of its `question`, if this answer may only mean that the servers were busy.
    func secondQuestion(after answer: JSONValue) -> Inspection<JSONValue>?
    /// Whether the database refuses one of its `roles`.
    func isRefused(_ answer: JSONValue) -> Bool
    /// For status: what clients get through it, by its answer.
    static func words(_ answer: JSONValue) -> String?
    /// Whom it takes for the leader, by its answer; `nil`: it does not choose among members.
    static func leaders(_ answer: JSONValue) -> [MemberName]?
    /// Whether it knows this leader and has yet to find it.
    static func seeks(_ leader: MemberName, _ answer: JSONValue) -> Bool
    /// Members of Postgres that its file on a server lists.
    static func members(listedIn files: [String: ObservedFile]) -> Set<ListedMember>
}

extension Component {
    package static var isWayIn: Bool { false }
    package static var followsOthers: Bool { false }
    package static var memory: ByteCount { .mebibytes(32) }
    package static var patience: Duration? { nil }
    package static var program: [String]? { nil }
    package init(_ view: View) { self.init(Block(view), view) }
    package func nodes(in desired: Desired) -> [NodeName] { nodes }
    package var ports: [ComponentPort] { [] }
    package func database(
        from node: NodeName, _ nodes: [NodeName: Node], _ name: String
    ) -> DatabaseEndpoint? { nil }
    package func pool(from node: NodeName, _ nodes: [NodeName: Node]) -> Endpoint? { nil }
    package func upstream(from node: NodeName, in desired: Desired) -> Upstream? { nil }
    package func reassignsPorts(on node: NodeName, _ situation: Situation) -> Bool { false }
    package func secondQuestion(after answer: JSONValue) -> Inspection<JSONValue>? { nil }
    package func isRefused(_ answer: JSONValue) -> Bool { false }
    package static func words(_ answer: JSONValue) -> String? { nil }
    package static func leaders(_ answer: JSONValue) -> [MemberName]? { nil }
    package static func seeks(_ leader: MemberName, _ answer: JSONValue) -> Bool { false }
    package static func members(listedIn files: [String: ObservedFile]) -> Set<ListedMember> { [] }

    package var secretNames: Set<SecretName> { environment.secretNames }
    package func containers(of _: [PlacedMember], in _: Desired) -> [DeclaredContainer] {
        let ports = ports.map {
            DeclaredPort(
                $0.port, at: $0.port, for: $0.audience, [service.rawValue, "ports", $0.key])
        }
        return addresses.map {
            DeclaredContainer(address: $0, role: .component, image: image, ports: ports)
        }
    }
    var addresses: [ContainerAddress] { nodes.map { ContainerAddress(service, on: $0) } }

    /// The container that consumers on a node use: the one on the same node, or else the first.
    func instance(for node: NodeName) -> ContainerAddress? {
        (nodes.contains(node) ? node : nodes.first).map { ContainerAddress(service, on: $0) }
    }

    /// How services on a node call it: by its name where it is beside them.
    func host(from node: NodeName, _ nodes: [NodeName: Node]) -> String? {
        guard let home = instance(for: node)?.node else { return nil }
        return home == node ? service.rawValue : nodes[home]?.advertisedAddress ?? home.rawValue
    }
}

/// What every component's block in the manifest has.
package struct Block: Sendable {
    var image: ImageReference
    var nodes: [NodeName]
    var environment: [String: Template]
    var resources: Resources

    init(_ view: View) {
        image = view.image
        nodes = view["nodes"].items.compactMap(\.text).map(NodeName.init)
        environment = view.environment
        resources = view.resources
    }
}

/// A published port, by its key below `ports` in the manifest.
package struct ComponentPort: Sendable {
    var key: String
    var port: UInt16
    var audience: Audience
}

package enum ComponentQuestion: Sendable {
    /// A page at one of its ports. Its reader takes the few fields that count.
    case web(port: UInt16, Page<JSONValue>)
    /// A program in its own container, or in those of the members.
    case inspection(Inspection<JSONValue>)
}
