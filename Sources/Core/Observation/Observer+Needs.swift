extension Observer {
    /// All are found by their containers. So a node is looked at too where none of etcd or a component
    /// was seen yet, and where a port is bound to another address than the manifest's, which a recreation
    /// changes. Whoever does not answer may have got another port. On a single node etcd's address changes
    /// with its container.
    package func complete(
        _ needs: Set<ReadingNeed>, knowing observed: Observed
    ) -> Set<ReadingNeed> {
        var complete = needs
        for need in needs {
            switch need {
            case .etcd:
                for member in desired.etcd.members {
                    let answer = observed.etcd[member.name]
                    if desired.isSingleNode || !isFound(member.address, saying: answer, observed) {
                        complete.insert(.node(member.node))
                    }
                }
            case .component(let address):
                let answer = observed.components[address.service]?[address.node]
                if !isFound(address, saying: answer, observed) {
                    complete.insert(.node(address.node))
                }
            case .patroni:
                for member in placed.values where isUnclear(member, observed) {
                    complete.insert(.node(member.node))
                }
            case .configuration, .history, .terms, .applies, .node, .activity, .vitals,
                .activityOf, .vitalsOf, .leaderAccess, .extensions, .catalog, .setup, .digest,
                .remnants, .roundTrips, .anyEdit, .upgrade, .migration, .dataCopy, .dataPlaces,
                .lastApply, .sites, .logins:
                break
            }
        }
        return complete
    }

    /// Each server for itself (S14); `nil`: none was to be asked.
    func askRegistries(
        _ needs: Set<ReadingNeed>
    ) async -> [NodeName: [ImageReference: Reading<String>]]? {
        var questions: [ReadingNeed: Question<String>] = [:]
        for case .digest(let image, let node) in needs {
            questions[.digest(image, on: node)] = image.digest(on: node)
        }
        guard !questions.isEmpty else { return nil }
        return await nodes.ask(questions).reduce(into: [:]) { digests, answer in
            guard case .digest(let image, let node) = answer.key else { return }
            digests[node, default: [:]][image] = answer.value
        }
    }

    /// `nil`: no member's data was to be read.
    func readDataCopies(_ needs: Set<ReadingNeed>) async -> [MemberName: Reading<DataCopy?>]? {
        var questions: [MemberName: Question<DataCopy?>] = [:]
        for case .dataCopy(let member, let source, let node) in needs {
            questions[member] = DataCopy.question(from: source, on: node)
        }
        return questions.isEmpty ? nil : await nodes.ask(questions)
    }

    func readLastApply(_ needs: Set<ReadingNeed>, _ servers: [NodeName: Reading<ObservedNode>])
        async
        -> [NodeName: Reading<LastApply?>]?
    {
        var questions: [NodeName: Question<LastApply?>] = [:]
        for case .lastApply(let node) in needs {
            let paths = servers[node]?.value?.files.keys.sorted() ?? []
            questions[node] = LastApply.question(about: paths, in: desired.project, on: node)
        }
        return questions.isEmpty ? nil : await nodes.ask(questions)
    }

    /// Asks a question in the leader's container.
    func askLeader<Answer>(
        _ observed: Observed, _ question: (_ container: String, NodeName) -> Question<Answer>
    ) async -> Reading<Answer> {
        guard let leader = leaderContainer(observed) else {
            return .unreachable("there is no leader")
        }
        return await nodes.ask(question(leader.id, leader.node))
    }

    func leaderContainer(_ observed: Observed) -> (id: String, node: NodeName)? {
        for (node, shown) in observed.nodes.compactMapValues(\.value) {
            for container in members(on: node, shown)
            where container.service == observed.leader?.service && container.state == .running {
                return (container.id, node)
            }
        }
        return nil
    }

    /// A server whose docker does not answer is one to prepare, and counts as empty for that.
    func ask(_ setup: ServerSetup, _ observed: inout Observed) async {
        let answers = await nodes.ask(desired.nodes.map(\.name)) { setup.question(on: $0) }
        for (name, answer) in answers
        where answer.value != nil && observed.nodes[name]?.value == nil {
            observed.nodes[name] = .known(ObservedNode())
        }
        observed.setup = answers
    }

    private func isFound<Answer>(
        _ address: ContainerAddress, saying answer: Reading<Answer>?, _ observed: Observed
    ) -> Bool {
        guard let container = observed.container(address) else { return false }
        return answer?.value != nil && !isElsewhere(container, on: address.node)
    }

    private func isElsewhere(_ container: ObservedContainer, on node: NodeName) -> Bool {
        let address = desired.node(node).map(desired.internalAddress)
        return container.ports.contains { !$0.isOnEveryAddress && $0.hostAddress != address }
    }

    private func isUnclear(_ member: PlacedMember, _ observed: Observed) -> Bool {
        let answer = observed.members[member.name]?.value
        if answer?.serves == false { return true }
        guard let container = observed.container(member.address) else {
            // A server that could not be looked at is not asked again: that takes as long as its limit.
            return answer == nil && observed.nodes[member.node]?.value != nil
        }
        // Something in its container may work on its data.
        return answer == nil || isElsewhere(container, on: member.node)
            || ![nil, .replay].contains(container.work)
    }
}
