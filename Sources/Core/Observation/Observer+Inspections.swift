/// An inspection with the place at which its reading is wanted.
private struct InspectionRequest<Answer: Sendable>: Sendable {
    let inspection: Inspection<Answer>
    let containers: [String]
    let node: NodeName
    var server = ObservedNode()
}

/// The readings that programs take on the servers and in their containers.
extension Observer {
    /// The results of each server's batch. Only the first observation has any.
    typealias Batches = [NodeName: InspectionResults]

    /// What the first observation runs on a server with its probe.
    func batch(_ parts: Set<ReadingNeed>, on node: NodeName) -> InspectionBatch {
        var programs = componentInspections(parts, on: node).map(\.value.program)
            .sorted { $0.name < $1.name }
        programs.append(DataPlace.inspection.program)
        if parts.contains(.applies), let applies { programs.append(applies.program) }
        if parts.contains(.activity) || parts.contains(.vitals) {
            programs.append(PostgresActivity.inspection(scope(of: parts)).program)
        }
        if parts.contains(.vitals) { programs.append(ErrorLog.inspection(of: desired).program) }
        if parts.contains(.catalog), parts.contains(.anyEdit) || !desired.postgres.catalog.isEmpty {
            programs.append(catalogInspection(parts).program)
        }
        return InspectionBatch(
            programs.filter {
                $0.place.job != InspectionProgram.Place.member.job || desired.mayHoldMembers(node)
            })
    }

    /// Takes each reading from its server's batch, and runs the program alone where the batch does not have it.
    private func read<Key: Sendable, Answer>(
        _ requests: [Key: InspectionRequest<Answer>], _ batches: Batches
    ) async -> [Key: Reading<Answer>] {
        await requests.sideBySide { request in
            let (containers, node) = (request.containers, request.node)
            if let reading = request.inspection.reading(
                from: batches[node], in: containers, on: node, request.server)
            {
                return reading
            }
            return await nodes.ask(
                request.inspection.question(in: containers, on: node, request.server))
        }
    }

    // MARK: - The lock and the history

    /// Prints who holds the lock, and then the newest lines of the history. An apply that has ended holds no lock.
    var applies: Inspection<String>? {
        guard let lock = try? LockCommands.look(in: desired.project),
            let history = try? HistoryCommands.latest(in: desired.project)
        else { return nil }
        let text = """
            lines=$(\(history) 2>/dev/null)
            case $(printf '%s\\n' "$lines" | tail -n 1) in
            '' | *'"ended_at":'*) echo free ;;
            *) (
            \(lock)) ;;
            esac
            printf '%s\\n' "$lines"

            """
        return Inspection("applies", at: .server, within: .seconds(15), text) { output, _ in
            String(decoding: output, as: UTF8.self)
        }
    }

    // MARK: - Parts

    private func componentInspections(_ parts: Set<ReadingNeed>, on node: NodeName)
        -> [ServiceName: Inspection<JSONValue>]
    {
        var inspections: [ServiceName: Inspection<JSONValue>] = [:]
        for kind in desired.components.kinds {
            let isWanted = parts.contains(.component(ContainerAddress(kind.service, on: node)))
            if isWanted || parts.contains(.anyEdit) {
                inspections[kind.service] = kind.serverInspection(of: desired.project)
            }
            if isWanted,
                case .inspection(let inspection)? = desired.components.declared(kind.service)?
                    .question
            {
                inspections[kind.service] = inspection
            }
        }
        return inspections
    }

    func inspectComponents(
        _ parts: Set<ReadingNeed>, on servers: [NodeName: Reading<ObservedNode>], _ batches: Batches
    ) async -> [ContainerAddress: Reading<JSONValue>] {
        var requests: [ContainerAddress: InspectionRequest<JSONValue>] = [:]
        var failures: [ContainerAddress: Reading<JSONValue>] = [:]
        for (node, reading) in servers {
            for (service, inspection) in componentInspections(parts, on: node) {
                let address = ContainerAddress(service, on: node)
                guard let server = reading.value else {
                    failures[address] = reading.map { _ in .null }
                    continue
                }
                let containers: [ObservedContainer] =
                    switch inspection.program.place {
                    case .server, .member, .leader: []
                    case .members(let mount):
                        server.containers.filter { $0.mounts.contains { $0.target == mount } }
                    case .service(let name): server.container(name).map { [$0] } ?? []
                    }
                let running = containers.filter { $0.state == .running }.map(\.id)
                guard inspection.program.place == .server || !running.isEmpty else { continue }
                requests[address] = InspectionRequest(
                    inspection: inspection, containers: running, node: node, server: server)
            }
        }
        return await read(requests, batches).merging(failures) { answer, _ in answer }
    }

    /// Asks the components again whose answers may have suffered from the load of the other readings. The first
    /// answer stays if there is no second one. A failure of the leader or of the component's upstream explains the
    /// answer, and its repair must not wait.
    func askComponentsAgain(_ observed: inout Observed) async {
        guard let leader = observed.leader, observed.activity?[leader]?.value?.isKnown == true
        else { return }
        func works(_ address: ContainerAddress) -> Bool {
            guard let answer = observed.components[address.service]?[address.node]?.value else {
                return false
            }
            return desired.components.declared(address.service)?.trouble(answer, on: address.node)
                == nil
        }
        var questions: [ContainerAddress: Question<JSONValue>] = [:]
        for component in desired.components.withContainers {
            for address in component.addresses {
                guard let container = observed.container(address),
                    component.upstream(from: address.node, in: desired).map({ works($0.address) })
                        != false,
                    let answer = observed.components[address.service]?[address.node]?.value
                else { continue }
                questions[address] = component.secondQuestion(after: answer)?
                    .question(in: [container.id], on: address.node)
            }
        }
        for (address, reading) in await nodes.ask(questions) where reading.value != nil {
            observed.components[address.service]?[address.node] = reading
        }
    }

    // MARK: - PostgreSQL

    private func scope(of parts: Set<ReadingNeed>) -> PostgresActivity.Scope {
        let databases = parts.contains(.logins) ? desired.postgres.catalog.databases : [:]
        return PostgresActivity.Scope(
            withSize: parts.contains(.activity), withExtensions: parts.contains(.extensions),
            parameters: parts.contains(.anyEdit) ? nil : desired.postgres.parameterNames,
            roles: desired.loginRoles, database: desired.postgres.database,
            otherDatabases: databases.keys.sorted(),
            replicationRole: desired.postgres.replicationUser,
            hasStandbyLeader: desired.isStandbySite && parts.contains(.logins),
            isUrgent: inspectionLimit != nil)
    }

    /// Reads the activity of the members that `parts` name. During a clone, the serving members report its progress.
    /// That may take seconds, so Patroni is queried afterwards.
    func inspectPostgres(
        _ parts: Set<ReadingNeed>, _ observed: inout Observed, _ batches: Batches
    ) async {
        let areAllWanted = parts.contains(.activity) || parts.contains(.vitals)
        let isCloning =
            parts.contains(.patroni)
            && observed.members.values.contains { $0.value?.state == .creatingReplica }
        let wanted = parts.compactMap { part -> MemberName? in
            switch part {
            case .activityOf(let name), .vitalsOf(let name), .leaderAccess(let name): name
            default: nil
            }
        }
        guard areAllWanted || isCloning || !wanted.isEmpty else { return }
        var activity =
            areAllWanted || isCloning
            ? [:] : (observed.activity ?? [:]).filter { !wanted.contains($0.key) }
        var requests: [MemberName: InspectionRequest<PostgresActivity>] = [:]
        var attempts: [MemberName: Question<LeaderAccess>] = [:]
        for (node, reading) in observed.nodes {
            guard let seen = reading.value else { continue }
            for container in members(on: node, seen) where container.state == .running {
                let name = MemberName(container.service.rawValue)
                let isWanted = areAllWanted || wanted.contains(name)
                guard isWanted || isCloning && observed.members[name]?.value?.serves == true
                else { continue }
                var scope = scope(of: parts)
                scope.withSize = scope.withSize || parts.contains(.activityOf(name))
                requests[name] = InspectionRequest(
                    inspection: PostgresActivity.inspection(scope), containers: [container.id],
                    node: node)
                if parts.contains(.leaderAccess(name)) {
                    attempts[name] = LeaderAccess.question(
                        of: name, in: container.id, on: node, observed.views[name]?.value)
                }
            }
        }
        activity.merge(await read(requests, batches)) { _, fresh in fresh }
        // A member that does not report its activity would not answer this either.
        let accesses = await nodes.ask(attempts.filter { activity[$0.key]?.value != nil })
        for case .leaderAccess(let name) in parts {
            activity[name] = activity[name]?.map {
                var activity = $0
                activity.access =
                    accesses[name]
                    ?? .unreachable("its Patroni does not report the leader's address")
                return activity
            }
        }
        observed.activity = activity
        observed.checkLogins(of: desired)
    }

    private func catalogInspection(_ parts: Set<ReadingNeed>) -> Inspection<ObservedCatalog> {
        ObservedCatalog.inspection(
            entering: desired.databasesWithDeclaredContents, andAllOthers: parts.contains(.anyEdit),
            named: desired.postgres.catalog.namedObjects)
    }

    /// Only the leader's catalog counts, because a replica may be behind the last apply.
    func inspectCatalog(_ parts: Set<ReadingNeed>, _ observed: Observed, _ batches: Batches) async
        -> Reading<ObservedCatalog>
    {
        guard parts.contains(.anyEdit) || observed.needsCatalog(for: desired) else {
            return .missing
        }
        guard let leader = leaderContainer(observed) else {
            return .unreachable("there is no leader")
        }
        let request = InspectionRequest(
            inspection: catalogInspection(parts), containers: [leader.id], node: leader.node)
        return await read([leader.node: request], batches)[leader.node] ?? .missing
    }
}
