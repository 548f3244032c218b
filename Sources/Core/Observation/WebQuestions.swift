/// What an observer asks over HTTP: whom, by what is known of the nodes, what came so far, and what that
/// makes of an observation.
struct WebQuestions {
    let observer: Observer
    let parts: Set<ReadingNeed>
    let nodes: [NodeName: Reading<ObservedNode>]
    private let fresh: Set<NodeName>
    /// Each read once.
    private(set) var answers: [WebQuestion: Reading<any Sendable>]
    let members: [MemberName: Subject]
    /// Where Patroni knows a member by another name than we do: its container's hostname.
    let hostnames: [MemberName: Hostname]
    let etcd: [EtcdName: Subject]
    /// Declared components that are asked over HTTP.
    let components: [ContainerAddress: Asked]

    struct Asked {
        var page: Page<JSONValue>
        var subject: Subject
    }

    struct Hostname {
        var name: MemberName
        var node: NodeName
    }

    /// Something to be asked, or the reason why it cannot answer.
    enum Subject {
        case ask(WebAddress)
        /// Nothing was seen there; it counts only if the right one answers.
        case perhaps(WebAddress)
        case silent(String)

        init(
            _ container: ObservedContainer, on node: NodeName, at place: WebAddress?, isFresh: Bool
        ) {
            if isFresh, container.state != .running {
                let code = container.exitCode.map { " (\($0))" } ?? ""
                self = .silent(
                    "the container of \(container.service) on \(node) "
                        + "\(container.state.phrase)\(code)")
            } else if let place {
                self = .ask(place)
            } else {
                self = .silent("the container of \(container.service) on \(node) has no address")
            }
        }

        var place: WebAddress? {
            switch self {
            case .ask(let place), .perhaps(let place): place
            case .silent: nil
            }
        }
    }

    /// - Parameter fresh: nodes that were read just now: what is stopped there need not be asked.
    init(
        by observer: Observer, about parts: Set<ReadingNeed>,
        nodes: [NodeName: Reading<ObservedNode>], fresh: Set<NodeName> = [],
        answers: [WebQuestion: Reading<any Sendable>] = [:]
    ) {
        self.observer = observer
        self.parts = parts
        self.nodes = nodes
        self.fresh = fresh
        self.answers = answers
        var members: [MemberName: Subject] = [:]
        var hostnames: [MemberName: Hostname] = [:]
        var etcd: [EtcdName: Subject] = [:]
        var components: [ContainerAddress: Asked] = [:]

        func subject(_ container: ObservedContainer, _ node: NodeName, port: UInt16) -> Subject {
            var place = observer.place(of: container, on: node, port: port)
            place?.identity = nodes[node]?.value?.webIdentity(for: container)
            return Subject(container, on: node, at: place, isFresh: fresh.contains(node))
        }

        // S14: which of two servers that have a name speaks for it, neither can decide.
        let shared = Observed(nodes: nodes).sharedServers
        var owners: [AnyHashable: NodeName] = [:]
        func rival(_ name: some Name, _ node: NodeName) -> Subject? {
            let owner = owners[name, default: node]
            owners[name] = owner
            let isSame = shared.contains { $0.contains(owner) && $0.contains(node) }
            return owner == node || isSame
                ? nil : .silent("\(owner) and \(node) both have a container of \(name)")
        }

        let services = SharedServices(observer.desired, nodes)
        for node in observer.desired.nodes.map(\.name) {
            guard let seen = nodes[node]?.value else { continue }
            for container in observer.members(on: node, seen).reversed() {
                let name = MemberName(services.name(of: container, on: node))
                members[name] =
                    rival(name, node) ?? subject(container, node, port: container.patroniPort)
                hostnames[name] = Hostname(name: container.patroniName, node: node)
            }
            for container in observer.etcdMembers(on: node, seen).reversed() {
                let name = EtcdName(services.name(of: container, on: node))
                etcd[name] =
                    rival(name, node) ?? subject(container, node, port: ContainerPort.etcdClient)
            }
        }
        for (name, member) in observer.placed where members[name] == nil {
            let place = observer.place(member.node, member.ports.patroni, among: nodes)
            members[name] = nodes[member.node]?.value == nil ? .ask(place) : .perhaps(place)
        }
        for member in observer.desired.etcd.members where etcd[member.name] == nil {
            guard nodes[member.node]?.value == nil else { continue }
            etcd[member.name] =
                observer.desired.isSingleNode
                ? .silent(nodes[member.node]?.reason ?? "\(member.node) was not checked")
                : .ask(observer.place(member.node, member.clientPort, among: nodes))
        }
        for endpoint in observer.desired.askedEtcd {
            etcd[EtcdName(endpoint.authority)] = observer.place(ofEtcd: endpoint, among: nodes)
                .map { .ask($0) }
        }
        for part in observer.desired.components.all {
            guard case .web(let port, let page)? = part.question else { continue }
            for address in part.addresses(in: observer.desired) {
                let node = address.node
                let whom: Subject
                if part is any Component, let seen = nodes[node]?.value {
                    guard let container = seen.container(address.service) else { continue }
                    whom = subject(container, node, port: port)
                } else {
                    whom = .ask(observer.place(node, port, among: nodes))
                }
                components[address] = Asked(page: page, subject: whom)
            }
        }
        self.members = members
        // A name that is another member's, or that two have, tells nobody apart.
        let uses = hostnames.values.reduce(into: [:]) { $0[$1.name, default: 0] += 1 }
        self.hostnames = hostnames.filter {
            members[$0.value.name] == nil && uses[$0.value.name] == 1
        }
        self.etcd = etcd
        self.components = components
    }

    // MARK: - Asking

    /// `nil` when it was not asked.
    subscript<Answer>(page: Page<Answer>, at place: WebAddress) -> Reading<Answer>? {
        switch answers[page.at(place)] {
        case nil: nil
        case .unreachable(let reason), .notObserved(let reason): .unreachable(reason)
        case .known(let answer): (answer as? Answer).map { .known($0) }
        }
    }

    /// Asks what was not asked yet, all side by side.
    mutating func ask(_ questions: some Sequence<WebQuestion>) async {
        answers.merge(await observer.ask(Set(questions).subtracting(answers.keys))) { $1 }
    }

    /// Asks once more; where nothing comes this time, what came before stays.
    mutating func renew(_ questions: [WebQuestion]) async {
        let before = answers
        for question in questions { answers[question] = nil }
        await ask(questions)
        for question in questions where answers[question]?.value == nil {
            answers[question] = before[question]
        }
    }

    // MARK: - Questions

    var questions: [WebQuestion] {
        var questions: [WebQuestion] = []
        if parts.contains(.patroni) {
            questions += members.values.compactMap(\.place).flatMap {
                waitsForEtcd(at: $0) ? [Pages.member.at($0)] : WebQuestion.patroni($0)
            }
        }
        if parts.contains(.etcd) {
            questions += etcd.values.compactMap(\.place).flatMap(WebQuestion.etcd)
        }
        for case .component(let address) in parts {
            if let asked = components[address], let place = asked.subject.place {
                questions.append(asked.page.at(place))
            }
        }
        return questions
    }

    /// Whether a Patroni has lost an etcd whose members are all stopped. It then answers nothing but `GET /patroni`,
    /// and each other request takes its whole time limit.
    private func waitsForEtcd(at place: WebAddress) -> Bool {
        !etcd.isEmpty && etcd.values.allSatisfy { $0.place == nil }
            && (try? self[Pages.member, at: place]?.value?.member)?.isClusterUnlocked == true
    }

    /// Asks the likely places while the nodes are being probed. Over TLS that takes each server's own certificates,
    /// which arrive much sooner than the result of its probe.
    mutating func askLikelyQuestions() async {
        let (observer, likely) = (observer, likelyQuestions)
        let (wantsHistory, usesTLS) = (wantsHistory, observer.desired.tls != nil)
        let ofComponents = Set(components.values.compactMap { $0.subject.place.map($0.page.at) })
        let asked = await Dictionary(grouping: Set(likely), by: \.address.node).sideBySide {
            questions in
            var questions = questions
            if usesTLS {
                let (node, project) = (questions[0].address.node, observer.desired.project)
                guard
                    let identity = await observer.nodes.ask(WebIdentity.question(on: node, project))
                        .value
                else { return [WebQuestion: Reading<any Sendable>]() }
                for (index, question) in questions.enumerated() {
                    questions[index].address.identity =
                        ofComponents.contains(question) ? identity.anonymous : identity
                }
            }
            return await observer.ask(Set(questions), andLeaderForHistory: wantsHistory)
        }
        // Over TLS, these requests competed with the probe, so one that failed is asked again after it.
        for found in asked.values {
            answers.merge(found.filter { !usesTLS || $1.value != nil }) { $1 }
        }
    }

    /// What is worth asking before the nodes have answered: Patroni may be at the first port of every node.
    private var likelyQuestions: [WebQuestion] {
        let desired = observer.desired
        let first = desired.memberNodes.map {
            observer.place($0, desired.postgres.firstPorts.patroni)
        }
        var likely = questions
        if parts.contains(.patroni) { likely += first.flatMap(WebQuestion.patroni) }
        if parts.contains(.configuration) {
            let member = observer.placed.values.min { $0.name < $1.name }
            let place = member.map { observer.place($0.node, $0.ports.patroni) } ?? first.first
            likely += [place].compactMap { $0.map(Pages.configuration.at) }
        }
        return likely
    }

    /// Members that seem too far behind. They and their leader answered at two moments, and under load
    /// that alone is megabytes: what the leader had then, a replica that streams has by now.
    var lateAnswers: [WebQuestion] {
        guard parts.contains(.patroni) else { return [] }
        let found = members.compactMap { name, subject in
            subject.place.flatMap { place in
                member(name, at: place)?.value.map { (place: place, member: $0) }
            }
        }
        guard let end = found.first(where: \.member.role.leads)?.member.location else {
            return []
        }
        return found.filter {
            let lag = $0.member.location.map { end.distance(since: $0) } ?? 0
            return lag > observer.desired.rollout.maxLag.bytes
        }.map { Pages.member.at($0.place) }
    }

    /// Members that only a view knows.
    var questionsAfterViews: [WebQuestion] {
        guard parts.contains(.patroni) else { return [] }
        return viewed.values.compactMap(\.place).flatMap(WebQuestion.patroni)
    }

    /// By name, those without a container or a declared place. A node that could not be reached
    /// just now is not waited for once more; what its Patroni has answered meanwhile counts.
    var viewed: [MemberName: Subject] {
        var found: [MemberName: Subject] = [:]
        for (_, subject) in members.sorted(by: { $0.key < $1.key }) {
            guard let witness = subject.place, let view = view(at: witness)?.value else {
                continue
            }
            for member in view.members where members[member.name] == nil {
                guard let url = member.apiURL, found[member.name] == nil else { continue }
                let place = observer.patroni(
                    member.name, apiURL: url, nodes: nodes, witness: witness.node)
                guard let place else { continue }
                let reason = fresh.contains(place.node) ? nodes[place.node]?.reason : nil
                let isAnswered = self[Pages.member, at: place]?.value != nil
                found[member.name] =
                    isAnswered ? .ask(place) : reason.map { .silent($0) } ?? .ask(place)
            }
        }
        return found
    }

    private var wantsHistory: Bool {
        parts.contains(.history) && (parts.contains(.terms) || parts.contains(.vitals))
    }

    /// `GET /history` of the one leader, where that is wanted or some member's data is of no use as it is.
    var historyQuestions: [WebQuestion] {
        guard parts.contains(.history) else { return [] }
        var leaders: [WebAddress] = []
        var isWanted = wantsHistory
        for (name, subject) in members.merging(viewed, uniquingKeysWith: { own, _ in own }) {
            guard let place = subject.place, let member = member(name, at: place)?.value
            else { continue }
            if member.role.leads { leaders.append(place) }
            isWanted = isWanted || member.isWrecked
        }
        guard isWanted, leaders.count == 1 else { return [] }
        return leaders.map(Pages.history.at)
    }

    /// Where `GET /config` may be asked: members that answered, the leader first.
    var configurationPlaces: [WebAddress] {
        guard parts.contains(.configuration) else { return [] }
        var leaders: [WebAddress] = []
        var others: [WebAddress] = []
        for (name, subject) in members.sorted(by: { $0.key < $1.key }) {
            guard let place = subject.place, !waitsForEtcd(at: place) else { continue }
            switch member(name, at: place) {
            case .known(let member) where member.role.leads: leaders.append(place)
            case .known, nil: others.append(place)
            case .unreachable, .notObserved: continue
            }
        }
        return leaders + others
    }
}
