/// Looks at the servers of a cluster and at what runs there. It holds readers only, so it cannot change
/// anything (S12), and it never fails: what could not be looked at becomes a reading that says why.
package struct Observer: ReadingSource {
    let desired: Desired
    /// Members whose place is settled: pinned ones, and those that the caller placed.
    let placed: [MemberName: PlacedMember]
    /// The server of every member that has one by the manifest or the caller: no other speaks for it.
    let homes: [MemberName: NodeName]
    let nodes: any NodeReader
    let web: any WebReader
    let parser: any AnswerParser
    /// Shortens the limits of the programs that run with a probe. See `ObservationDeadline`.
    var inspectionLimit: Duration?

    /// - Parameter placed: where members are that the manifest does not pin.
    package init(
        of desired: Desired, placed: [PlacedMember] = [], nodes: any NodeReader,
        web: any WebReader, parser: any AnswerParser = PlainParser()
    ) {
        let pinned = desired.postgres.members.compactMap { pin in
            pin.ports.map { PlacedMember(name: pin.name, node: pin.node, ports: $0, pin: pin) }
        }
        self.desired = desired
        self.placed = Dictionary((pinned + placed).map { ($0.name, $0) }) { $1 }
        homes = desired.postgres.members.reduce(into: self.placed.mapValues(\.node)) {
            $0[$1.name] = $1.node
        }
        (self.nodes, self.web, self.parser) = (nodes, web, parser)
    }

    /// Everything, all nodes side by side. What Patroni, etcd and the components say is asked at the
    /// likely places while the probes run, and what Postgres says by them, so that a cluster in its
    /// declared shape costs one wait.
    ///
    /// - Parameter more: what else is wanted.
    package func observe(_ more: Set<ReadingNeed> = []) async -> Observed {
        var parts = more.union([.patroni, .history, .configuration, .etcd])
        if more.contains(.anyEdit) { parts.formUnion([.activity, .extensions, .catalog, .logins]) }
        if desired.hasOtherSite { parts.insert(.sites) }
        for node in desired.nodes { parts.insert(.node(node.name)) }
        parts.formUnion(
            desired.components.all.flatMap { $0.addresses(in: desired) }.map { .component($0) })
        async let trips = more.contains(.roundTrips) ? measureRoundTrips() : nil
        var observed = await refresh(Observed(), parts)
        observed.roundTrips = await trips
        return observed
    }

    /// The servers' containers and files, and Patroni's members and configuration, without PostgreSQL's activity
    /// or catalog.
    package func locate() async -> Observed {
        await refresh(
            Observed(), Set(desired.nodes.map { .node($0.name) } + [.patroni, .configuration]))
    }

    /// `observed` with `parts` read afresh and the rest as it was.
    ///
    /// Members are found by the containers in `observed.nodes`: after a container was created or
    /// recreated its node belongs into `parts` too.
    package func refresh(_ observed: Observed, _ parts: Set<ReadingNeed>) async -> Observed {
        let probed = desired.nodes.map(\.name).filter { parts.contains(.node($0)) }
        var result = observed
        async let sites = readSites(parts)
        var batches: Batches = [:]
        var questions = WebQuestions(by: self, about: parts, nodes: observed.nodes)
        if probed.isEmpty {
            await questions.ask(questions.questions)
        } else {
            let isFirst = observed.nodes.isEmpty
            async let probes = Dictionary(uniqueKeysWithValues: zip(probed, probed))
                .sideBySide { await probe($0, isFirst ? batch(parts, on: $0) : InspectionBatch()) }
            // Docker takes its time on a loaded server, and the lead moves meanwhile: what guards rest on
            // is asked last.
            if isFirst { await questions.askLikelyQuestions() }
            for (name, reading) in await probes {
                result.nodes[name] = reading.map(\.node)
                batches[name] = reading.value?.inspections
            }
            await readEntrypoints(on: probed, &result.nodes)
            await readRunningConfigurations(on: probed, &result.nodes)
            for name in probed where isFirst && result.nodes[name]?.value != nil {
                guard let key = await nodes.hostKey(of: name) else { continue }
                result.hostKeys = (result.hostKeys ?? [:]).merging([name: key]) { $1 }
            }
            if isFirst, parts.contains(.applies), let applies {
                result.applies = batches.reduce(into: [:]) {
                    $0[$1.key] = applies.reading(from: $1.value, in: [], on: $1.key)?.value
                }
            }
            questions = WebQuestions(
                by: self, about: parts, nodes: result.nodes, fresh: Set(probed),
                answers: questions.answers)
            await readFailureLogs(on: probed, ofEtcdOnly: !isFirst, &result.nodes)
        }
        for case .setup(let setup) in parts { await ask(setup, &result) }
        if parts.contains(.remnants) {
            let reached = desired.nodes.map(\.name).filter { result.nodes[$0]?.value != nil }
            result.remnants = await nodes.ask(reached) { Remnants.question(on: $0, of: desired) }
        }
        await readDataPlaces(parts, &result.nodes, batches)
        readErrorLogs(&result.nodes, batches)
        result.dataCopies = await readDataCopies(parts)
        let servers = result.nodes
        let results = batches
        async let told = inspectComponents(parts, on: servers, results)
        async let digests = askRegistries(parts)
        async let lastApply = readLastApply(parts, servers)
        await inspectPostgres(parts, &result, batches)
        await questions.ask(questions.questions)
        await questions.renew(questions.lateAnswers)
        await questions.ask(questions.questionsAfterViews)
        await questions.ask(questions.historyQuestions)
        // If the first member does not answer, the others are likely to be slow too.
        let places = questions.configurationPlaces
        for group in [places.prefix(1), places.dropFirst()]
        where questions.configuration?.value == nil {
            await questions.ask(group.map(Pages.configuration.at))
        }
        questions.apply(to: &result)
        if observed.nodes.isEmpty {
            await confirmClocks(&result)
            await readLogsOfStuckMembers(&result)
        }
        if parts.contains(.catalog) {
            result.catalog = await inspectCatalog(parts, result, batches)
        }
        for case .upgrade(let isRequired) in parts {
            result.upgrade = await askAboutUpgrade(result, isRequired: isRequired)
        }
        for case .migration(let request) in parts {
            result.migration = await askAboutMigration(request, result)
        }
        if observed.nodes.isEmpty, parts.contains(.vitals), result.migration == nil {
            result.migrationMonitor = await monitorMigration(result)
        }
        // Dumps begin while a Patroni is waited for that does not answer.
        let outdated = parts.filter {
            guard case .vitalsOf(let name) = $0 else { return false }
            return result.members[name]?.value == nil && result.activity?[name]?.value != nil
        }
        await inspectPostgres(outdated, &result, [:])
        for (address, reading) in await told {
            result.components[address.service, default: [:]][address.node] = reading
        }
        if observed.nodes.isEmpty { await askComponentsAgain(&result) }
        result.components.merge(await sites) { $1 }
        result.digests = await digests ?? result.digests
        result.lastApply = await lastApply
        if observed.nodes.isEmpty, questions.findsNoMember {
            await questions.ask(questions.neighbourQuestions)
            questions.nameNeighbours(in: &result)
        }
        return parts.contains(.patroni) && !observed.members.isEmpty
            ? result.since(observed) : result
    }

    struct Probed: Sendable {
        var node: ObservedNode
        var inspections: InspectionResults?
    }

    /// A torn answer (a file was replaced meanwhile) is asked for once more, as is a docker that wants to be
    /// asked in another way.
    /// - Parameter withFiles: `false` leaves out the parts' files, the images and the disks.
    func probe(_ name: NodeName, _ batch: InspectionBatch, withFiles: Bool = true) async -> Reading<
        Probed
    > {
        let batch = inspectionLimit.map(batch.limited(to:)) ?? batch
        let request = ProbeRequest(
            project: desired.project,
            files: withFiles ? desired.components.paths + [Fence.path] : [],
            images: withFiles ? desired.images(on: name) : [],
            disks: withFiles ? desired.disks : [],
            members: desired.membersByService(on: name), memberServices: desired.memberServices,
            batch: batch)
        func ask(_ request: ProbeRequest) async -> Reading<Result<Probed, ProbeFailure>> {
            await nodes.ask(
                Question(on: name, NodeProbe.query(request)) { [parser] result in
                    Result { () throws(ProbeFailure) in
                        Probed(
                            node: try parser.node(name, result, for: request),
                            inspections: batch.isEmpty
                                ? nil : (try? ProbeSections(result))?.inspections.of(batch))
                    }
                })
        }
        var answer = await ask(request)
        if case .known(.failure(let failure)) = answer,
            let next = failure.nextTry(after: request)
        {
            answer = await ask(next)
        }
        return switch answer {
        case .known(.success(let seen)): .known(seen)
        case .known(.failure(let failure)): .unreachable("\(name): \(failure)")
        case .unreachable(let reason), .notObserved(let reason): .unreachable(reason)
        }
    }
}

extension Desired {
    /// Folders of disks for members' data.
    var disks: [String] {
        Set([etcd.dataPath, postgres.dataPath, postgres.walPath].compactMap(\.self)).sorted()
    }

    /// Images that a node may have to run: members and etcd may come to any node.
    func images(on node: NodeName) -> [ImageReference] {
        let own = containers().filter { $0.address.node == node }.map(\.image)
        let members = [postgres.image] + (etcd.isOfOthers ? [] : [etcd.image])
        return Set(
            own + members + postgres.members.compactMap(\.image) + postgres.imageBases.values
        ).sorted()
    }
}
