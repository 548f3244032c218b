/// A step that changes which site accepts writes. Its plan holds the locks of both sites.
///
/// Its effects are built from a fresh observation of both sites, and `SitePair` has to allow them again (S9).
struct ChangeSite: Action.Task {
    enum Verb: Hashable {
        /// Removes the standby site's delay, runs a checkpoint, and waits for the standby site to replay it.
        case catchUp
        /// Stops the primary cleanly, makes this site a standby, and promotes the other one.
        case switchOver(leader: MemberName?)
        /// Promotes the site once it has replayed the WAL that an interrupted switch ended with.
        case finishSwitch(position: Int64)
        /// Promotes the site with whatever WAL it has.
        case force(acceptsUnfenced: Bool)
        /// Ends the pause of an interrupted switch.
        case resume(keepsRecord: Bool)
    }

    var verb: Verb
    /// The site whose member runs the program.
    var site: ClusterName

    private static let program = PythonProgram(["site_switch": PackageResources.site_switch_py])

    private var name: String {
        switch verb {
        case .catchUp: "catch_up"
        case .switchOver: "switch"
        case .finishSwitch, .force: "promote"
        case .resume: "resume"
        }
    }

    var json: JSONValue {
        let isForced = if case .force = verb { true } else { false }
        return .term("site", object: site.rawValue, verb: isForced ? "force_promotion" : name)
    }

    func traits(in topology: Topology) -> Traits {
        let other = topology.desired.otherSite?.name.rawValue ?? "the other site"
        let phrase =
            switch verb {
            case .catchUp: "wait for \(other) to catch up"
            case .switchOver: "switch writes to \(other)"
            case .finishSwitch, .force: "promote to the primary site"
            case .resume: "resume Patroni"
            }
        var traits = Traits(
            reads: topology.everywhere.union([.patroni, .sites]),
            words: Words(.change, site.rawValue, phrase))
        if case .switchOver(let leader) = verb {
            (traits.repetition, traits.cutover) = (.never, .site)
            traits.takesDown = leader.map { .postgres($0) }
        }
        return traits
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let (desired, pair) = (facts.topology.desired, try facts.sitePair())
        var request: [String: JSONValue] = [
            "verb": .string(name), "patience": .int(facts.patience.wholeSeconds),
            "local_configuration": .string(Spilo.paths.patroniConfiguration),
            "programs": .string(Spilo.paths.programs),
            "own": .string(
                Endpoint("127.0.0.1", ContainerPort.patroni, scheme: desired.scheme).url),
            "last_promotion": .int(max(pair.own.record.promotedAt, pair.other.record.promotedAt)),
        ]
        var place = pair[site].contact
        switch verb {
        case .catchUp, .switchOver:
            // Catching up is harmless, and waits for a standby that has only just been resumed.
            if verb != .catchUp, let obstacle = pair.obstacleToSwitch {
                throw MissingFact(obstacle)
            }
            let target = desired.otherSite?.placesForOtherSite.first {
                $0.name.rawValue == pair.other.standbyLeader?.node.rawValue
            }
            guard let target else {
                throw MissingFact("the standby leader's server is not declared")
            }
            place = pair.own.writer
            request["target"] = .string(
                Endpoint(target.host, target.ports.patroni, scheme: desired.scheme).url)
            request["follow"] = desired.standbySettings?.withoutNulls
        case .finishSwitch(let position):
            if let obstacle = pair.obstacle(toPromoting: site) { throw MissingFact(obstacle) }
            request["position"] = .int(position)
        case .force(let acceptsUnfenced):
            if let obstacle = pair.obstacleToForcedPromotion(acceptingUnfenced: acceptsUnfenced) {
                throw MissingFact(obstacle)
            }
            request["position"] = .int(0)
        case .resume(let keepsRecord):
            let ended: JSONValue =
                pair[site].role == .standby ? .null : .object(["switching": .null])
            request["patch"] = .object(
                keepsRecord ? ["pause": .null] : ["pause": .null, SiteRecord.key: ended])
        }
        guard let place, let container = place.member.container else {
            throw MissingFact("no suitable member of \(site) is responding")
        }
        let script = Script(
            preluded:
                "exec docker exec -i -u postgres \(try ShellWord.quote(container)) \(PythonProgram.command)\n",
            input: .plain(Self.program.input(request: .object(request))),
            limit: facts.patience * 3 + .seconds(120))
        return [.command(Command(traits(in: facts.topology).words.phrase, script), on: place.node)]
    }
}

extension SitePair {
    /// Why a forced promotion of this site would leave a member of the other one that can accept writes.
    fileprivate func obstacleToForcedPromotion(acceptingUnfenced: Bool) -> String? {
        if !other.unseen.isEmpty, !acceptingUnfenced { return other.whyUnknown }
        return membersToFence.first { !$0.member.isStopped }.map {
            "\($0.member.name) is running on \($0.node)"
        }
    }

    /// The other site's members that must not run once this site is promoted by force, also if they are stopped now.
    /// A primary comes last, so that no replica takes over from it.
    var membersToFence: [SiteState.Located] {
        // A program that is still running at either site may promote that standby.
        other.role == .standby && other.unseen.isEmpty
            && !(own.members + other.members).contains { $0.member.runsSwitch == true }
            ? [] : other.fenceable.puttingLast { $0.member.isWritable }
    }
}

extension SiteState {
    var runningMembers: [Located] {
        members.filter { !$0.member.isStopped }.puttingLast { $0.member.isWritable }
    }
}

/// Stops a member of a site that must not accept writes any more. Docker does not restart it, even after a reboot.
struct FenceMember: Action.Task {
    /// Keeps later plans from starting the member, even if they cannot reach the other site.
    static let note = ServerNote<Bool>("state/fenced.json")

    var site: ClusterName
    var member: MemberName
    var node: NodeName

    var json: JSONValue {
        .term("site", object: site.rawValue, verb: "fence", member: member, node: node)
    }

    func traits(in topology: Topology) -> Traits {
        Traits(
            reads: [.sites],
            words: Words(.change, member.rawValue, on: node, "stop, to fence \(site)"))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let pair = try facts.sitePair()
        guard
            let place = pair[site].fenceable.first(where: {
                $0.node == node && $0.member.name == member
            })
        else { throw MissingFact("the container of \(member) on \(node) was not found") }
        if site == pair.own.name, pair.other.role != .primary {
            throw MissingFact("\(pair.other.name) is no longer known to be the primary")
        }
        let note = Effect.command(
            try .writeFiles([Self.note.file(true)], in: facts.project), on: node)
        guard let container = place.member.container else { return [note] }
        return [
            note,
            .command(
                "stop \(member)",
                "docker stop -t 30 \(try ShellWord.quote(container)) > /dev/null\n",
                limit: .seconds(120), on: node),
        ]
    }
}

/// Replaces everything that Patroni has in this site's etcd with the configuration of a standby, while no member runs.
/// The first member that starts then copies the primary site instead of creating a database.
struct DeclareStandby: Action.Task {
    var json: JSONValue { .term("site", verb: "declare_standby") }

    func traits(in topology: Topology) -> Traits {
        Traits(
            reads: topology.everywhere.union([.etcd, .sites]),
            words: Words(.change, "Patroni", "configure as a standby site"))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let (topology, pair) = (facts.topology, try facts.sitePair())
        guard let primary = pair.other.writer?.member, let limits = pair.other.settings?.limits,
            let standby = topology.desired.standbySettings
        else { throw MissingFact("\(pair.other.name) has no primary to copy") }
        guard primary.majorVersion == topology.desired.postgres.version else {
            throw MissingFact("\(pair.other.name) does not run the declared postgres.version yet")
        }
        // Patroni uses this method only if `standby_cluster` names it.
        let method = JSONValue.object([
            "command": .string(
                "\(Backups.program) seed \(try ShellWord.quote("=" + (primary.lineage ?? "")))"),
            "no_params": .bool(true), "no_leader": .bool(true),
        ])
        let configuration = [
            .object(["postgresql": .object([Sites.copyMethod: method])]),
            .object(["postgresql": .object(["parameters": .object(limits.mapValues { .int($0) })])]
            ),
            topology.desired.postgres.configuration, .object([Sites.standbyKey: standby]),
        ].reduce(topology.initialSettings(facts.observed)) { $0.merged(with: $1) }
        let witness = try facts.witness()
        let text = """
            configuration=$(cat)
            etcd() {
              \(try Command.etcdctl(in: witness.container, isFed: true)) --command-timeout=10s "$@" > /dev/null
            }
            place=\(try ShellWord.quote(topology.desired.placeInEtcd))
            etcd del --prefix "$place/" < /dev/null
            printf %s "$configuration" | etcd put "$place/config"

            """
        let script = Script(
            preluded: text, input: .sensitive(Secret(configuration.withoutNulls.canonicalText)),
            limit: .seconds(60))
        return [.command(Command("configure Patroni as a standby", script), on: witness.node)]
    }
}

extension Facts {
    fileprivate func sitePair() throws(MissingFact) -> SitePair {
        guard let pair = SitePair(topology.desired, observed) else {
            throw MissingFact("the manifest declares no other site")
        }
        return pair
    }
}

extension JSONValue {
    fileprivate var withoutNulls: JSONValue {
        object.map { .object($0.filter { $0.value != .null }.mapValues(\.withoutNulls)) } ?? self
    }
}

extension Look {
    /// The servers whose locks an apply of this plan takes.
    var lockedNodes: [NodeName] {
        guard plan.steps.contains(where: { $0.action.task is ChangeSite }) else { return reached }
        return reached
            + topology.desired.nodesOfOtherSite.map(\.name).filter {
                observed.siteMembers(on: $0).value != nil
            }
    }

    /// When one command applies both sites, the one with the lower number comes first.
    ///
    /// A standby has to get a new image or a higher `max_connections` before its primary. A copy, a new password and a
    /// lower `max_connections` have to come from the primary.
    package var orderAmongSites: Int {
        guard topology.desired.isStandbySite else {
            // A primary that an interrupted switch has stopped is resumed before anything else.
            return plan.steps.contains { $0.action.task is ChangeSite } ? -2 : 0
        }
        let live = observed.configuration?.value ?? .object([:])
        let dependsOnPrimary = plan.steps.contains { step in
            if case .patroni(.configure(let patch)) = step.action {
                return ConfigurationDifference.leaves(of: patch, live: live).contains(
                    where: \.primaryFirst)
            }
            return step.action.task is DeclareStandby || step.action.task is ChangePasswords
        }
        let changesRole = plan.steps.contains {
            $0.action.task is ChangeSite || $0.action.task is FenceMember
        }
        return dependsOnPrimary && !changesRole ? 1 : -1
    }
}
