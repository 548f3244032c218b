/// What an action is to those who plan, guard, run, repeat and tell it.
package struct Traits: Sendable {
    /// The container that it makes, changes or removes, or that its member runs in.
    package var target: ContainerAddress?
    /// What the cluster's redundancy loses while it acts: never two at once (S1, S5).
    package var takesDown: Redundancy?
    /// What its effects are built from, and what its trace is told from: container ids, addresses, who
    /// leads.
    package var reads: Set<ReadingNeed> = []
    package var repetition = Repetition.always
    /// Whether a failure says "not yet": etcd refuses to promote a learner until it caught up, and to
    /// add another while the last one has been connected for less than 5 s.
    package var isRetriedUntilLimit = false
    package var trace: Trace?
    var words: Words
    /// Set if the action moves writes to other data, so that a pooler has to hold its clients.
    var cutover: Cutover?
    /// Set if the action removes its target, whose data has to outlive it (S6). An action whose purpose is to delete
    /// that data leaves it unset.
    var disposal: Disposal?

    enum Disposal: Sendable {
        /// A new container takes over the mounts that the manifest declares.
        case recreation
        /// A member leaves the cluster, and other members keep the data.
        case retirement
        /// The whole cluster is removed, and its volumes are kept.
        case teardown
    }

    enum Cutover: Sendable { case upgrade, migration, migrationRollback, site }

    package enum Redundancy: Hashable, Sendable {
        case postgres(MemberName)
        case etcd(EtcdName)
    }

    /// Whether an act of unknown outcome may be done once more.
    package enum Repetition: Sendable {
        case always
        /// Only where no container came to be: recreating one that bootstraps would destroy its work.
        case whereAbsent
        /// The first may still be going on.
        case never
    }

    /// What tells that an act is over which went on behind a lost connection. A healthy member is as
    /// healthy before its recreation as after it.
    package enum Trace: Sendable {
        /// The container is another one, or gone.
        case replaced
        /// It is another one, or started later.
        case restarted
    }
}

extension Action {
    package func traits(in topology: Topology) -> Traits {
        switch self {
        case .files(let verb, let paths, let node):
            return Traits(words: Words(verb, paths, on: node))
        case .pull(let image, let node):
            return Traits(words: Words(preparing: node, "pull \(image)"))
        case .container(let verb, let address, let role):
            return verb.traits(of: address, role, topology)
        case .etcd(let verb, let name): return verb.traits(of: name, topology)
        case .patroni(let verb): return verb.traits(topology)
        case .task(let any): return any.task.traits(in: topology)
        }
    }
}

extension Action.ContainerVerb {
    fileprivate func traits(
        of address: ContainerAddress, _ role: ContainerRole, _ topology: Topology
    ) -> Traits {
        let redundancy: Traits.Redundancy? =
            switch role {
            case .postgres(let name): .postgres(name)
            case .etcd(let name): .etcd(name)
            case .component, .service: nil
            }
        var traits = Traits(
            target: address, reads: [.node(address.node)],
            words: Words(self, address, role, topology))
        switch self {
        case .create:
            traits.reads = []
            traits.repetition = .whereAbsent
        case .recreate:
            traits.disposal = .recreation
            traits.takesDown = redundancy
            traits.repetition = .never
            traits.trace = .replaced
        case .stop: traits.takesDown = redundancy
        case .restart:
            traits.takesDown = redundancy
            traits.repetition = .never
            traits.trace = .restarted
        case .start, .reload, .limit: break
        case .remove(_, let deletedVolume):
            // etcd has let a member go before its container goes.
            guard case .postgres = role else {
                traits.reads = []
                break
            }
            traits.disposal = deletedVolume == nil ? .retirement : nil
            traits.takesDown = redundancy
            traits.repetition = .never
            traits.trace = .replaced
        }
        return traits
    }
}

extension Action.EtcdVerb {
    fileprivate func traits(of name: EtcdName, _ topology: Topology) -> Traits {
        let (mark, verb): (Words.Mark, String) =
            switch self {
            case .addLearner: (.add, "add as etcd learner")
            case .promote: (.add, "promote to etcd voter")
            case .remove: (.remove, "remove from etcd")
            }
        var traits = Traits(mark, name.service, on: topology.node(of: name), verb)
        traits.takesDown = .etcd(name)
        traits.reads = topology.everywhere.union([.etcd])
        traits.repetition = self == .addLearner ? .whereAbsent : self == .promote ? .always : .never
        traits.isRetriedUntilLimit = self != .remove
        return traits
    }
}

extension Action.PatroniVerb {
    fileprivate func traits(_ topology: Topology) -> Traits {
        func member(_ name: MemberName, _ verb: String) -> Traits {
            var traits = Traits(.change, name.service, on: topology.member(name)?.node, verb)
            traits.takesDown = .postgres(name)
            traits.repetition = .never
            return traits
        }
        switch self {
        case .switchover(let from, let to):
            var traits = member(from, "switch over to \(to)")
            traits.target = nil
            traits.reads.insert(.configuration)
            traits.words.isPlaced = false
            return traits
        case .restart(let name), .restartNow(let name): return member(name, "restart PostgreSQL")
        case .reinitialize(let name): return member(name, "reinitialize")
        case .configure:
            return Traits(
                reads: topology.everywhere.union([.patroni]),
                words: Words(.change, "configuration", "patch"))
        }
    }
}

extension Traits {
    /// Of what is done in one container.
    ///
    /// - Parameter mark: `nil` where it changes nothing that runs.
    init(_ mark: Words.Mark?, _ service: ServiceName, on node: NodeName?, _ verb: String) {
        self.init(words: Words(mark, "\(service)", on: node, verb))
        guard let node else { return }
        reads = [.node(node)]
        if mark != nil { target = ContainerAddress(service, on: node) }
    }
}

extension Topology {
    var everywhere: Set<ReadingNeed> { Set(desired.nodes.map { .node($0.name) }) }
}

extension Step {
    /// What it takes down. Recreating a container that does not run takes nothing away.
    package func takesDown(in topology: Topology) -> Traits.Redundancy? {
        if case .container(.recreate, let address, _) = action,
            guards.contains(.containerDown(address))
        {
            return nil
        }
        return action.traits(in: topology).takesDown
    }

    /// Whether it recreates a member of an etcd that showed no quorum. Two members with the new
    /// settings may become healthy only together, so these steps may run at once.
    package var bringsQuorumBack: Bool {
        guards.contains { if case .etcdLosesNothing = $0 { true } else { false } }
    }
}
