/// Who is a member of the cluster, and whether all of them are there.
extension ClusterSearch {
    /// Whether a container runs a member. A job that a person made from a member's lines
    /// (`<<: *postgres`) has its settings and its data, but no Patroni: as a member, it would become
    /// a second Postgres on that data.
    func runsMember(
        _ container: ObservedContainer, on node: NodeName, _ observed: Observed
    ) throws(ImportProblem) -> Bool {
        guard container.scope != nil, container.isMadeLikeMember || container.runsDatabase else {
            return false
        }
        let lists = observed.views.values.compactMap(\.value).map(\.members)
        // Where no Patroni answers, the search ends anyway.
        guard !lists.isEmpty else { return true }
        let names = SharedServices(known, observed.nodes)
        func answers(_ container: ObservedContainer) -> Bool {
            observed.views[MemberName(names.name(of: container, on: node))]?.value != nil
        }
        if answers(container) { return true }
        guard let data = DataPlace.memberMount(of: container)?.source else {
            return lists.joined().contains { $0.name == container.patroniName }
        }
        let twins = (observed.nodes[node]?.value?.containers ?? []).filter { other in
            other.service != container.service && other.scope != nil
                && DataPlace.memberMount(of: other)?.source == data
        }
        if twins.contains(where: answers) { return false }
        guard let twin = twins.first else { return true }
        throw ImportProblem(
            "\(container.service) and \(twin.service) on \(node) use the same data directory, and Patroni"
                + " is not responding in either container. Start the container that is the cluster member, then import again"
        )
    }

    /// A plan removes from etcd whoever the manifest does not have.
    func refuseStrangers(in observed: Observed) throws(ImportProblem) {
        let members = observed.views.values.compactMap(\.value).map { view in
            view.members.map(\.name.rawValue)
        }
        let peers = answers(of: known.etcd.members, observed).map { answer in
            answer.members.map(\.label.rawValue)
        }
        for (name, lists, found) in [
            ("Patroni", members, known.postgres.members.map(\.name.rawValue)),
            ("etcd", peers, known.etcd.members.map(\.name.rawValue)),
        ] {
            guard let most = lists.max(by: { $0.count < $1.count }), most.count > found.count
            else { continue }
            throw ImportProblem(
                "\(name) lists \(most.sorted().joined(separator: ", ")), but the Compose project"
                    + " \(known.project.name) has only \(found.joined(separator: ", ")). Every member"
                    + " must belong to a Compose project with that name. If a member is permanently"
                    + " gone, remove it from \(name) first")
        }
    }

    /// Of all etcd's in the project, those that keep Patroni's state.
    func etcdOfPatroni(among found: [SeenEtcd], _ all: [ObservedContainer]) -> [EtcdMember] {
        let hosts = all.filter { $0.scope != nil }.reduce(into: Set<String>()) { hosts, container in
            guard case .plain(let text)? = container.variable(Spilo.variables.etcdHosts) else {
                return
            }
            hosts.formUnion(ContainerDifference.hosts(text.reveal()))
        }
        let named = found.filter { etcd in
            etcd.places(known.node(etcd.member.node)).contains(where: hosts.contains)
        }
        // Where it is named by something else, nobody can tell.
        guard !named.isEmpty else { return found.map(\.member) }
        let peers = named.compactMap(\.answer).flatMap(\.members)
        return found.filter { etcd in
            named.contains { $0.container.id == etcd.container.id }
                || peers.contains { peer in
                    etcd.answer.map { $0.memberID == peer.id }
                        ?? (peer.name == etcd.member.name.rawValue)
                }
        }.map(\.member)
    }

    /// Where the members look for an etcd that is not in the project.
    func etcdOfOthers(_ observed: Observed) -> [Endpoint] {
        let all = known.nodes.flatMap { node in
            (observed.nodes[node.name]?.value?.containers ?? []).filter { $0.scope != nil }
                .flatMap { $0.etcdEndpoints(on: node) ?? [] }
        }
        return Set(all).filter { TextRule.endpoint.isMet(by: $0.authority) }.sorted()
    }

    func answers(of members: [EtcdMember], _ observed: Observed) -> [ObservedEtcd] {
        members.compactMap { observed.etcd[$0.name]?.value }
    }

    /// By which etcd's other members know it, where a manifest can have that.
    func ownName(of member: EtcdName, _ observed: Observed) -> EtcdName {
        let answer = observed.etcd[member]?.value
        let own = answer?.members.first { $0.id == answer?.memberID }?.name ?? ""
        return TextRule.name.isMet(by: own) ? EtcdName(own) : member
    }

    /// Where the members find each other by name, if that is not the project's own network.
    func network(of containers: [ObservedContainer]) -> String? {
        let members = containers.filter { $0.scope != nil || known.isEtcd($0) || $0.image.isOfEtcd }
        let usual = Project(name: known.project.name, directory: known.project.directory)
        // An etcd of another project that they know by a name of docker's is in another network.
        let isBeside = known.etcd.endpoints.contains {
            !$0.host.isAddressLiteral && !$0.host.holds(".")
        }
        let others = members.map { member in
            var member = member
            member.networks?.removeAll { isBeside && $0 == usual.network }
            return member
        }
        let network = others.commonNetwork(of: usual)
        return network == usual.network ? nil : network
    }
}

extension ObservedContainer {
    /// What compose calls it, if that is not this name.
    func service(besides name: ServiceName) -> ServiceName? {
        composeService == name ? nil : composeService
    }
}

/// A container with an etcd in it, whoever uses that.
struct SeenEtcd {
    var member: EtcdMember
    var container: ObservedContainer
    var answer: ObservedEtcd?

    /// Where Patroni may look for it: `etcd:2379`, `10.0.0.1:2379`.
    func places(_ node: Node?) -> [String] {
        let inside = [container.composeService.rawValue, container.hostname, container.address]
        let published = container.ports.filter { $0.container == ContainerPort.etcdClient }
        let outside =
            published.isEmpty
            ? [] : [node?.address, node?.privateAddress] + published.map(\.hostAddress)
        return inside.compactMap(\.self).map { Endpoint($0, ContainerPort.etcdClient).authority }
            + outside.compactMap(\.self).map { Endpoint($0, member.clientPort).authority }
    }
}
