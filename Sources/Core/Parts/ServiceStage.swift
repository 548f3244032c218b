/// Components, then Supabase's and other services in dependency order, each until healthy.
struct ServiceStage: Stage {
    let draft: Draft

    func plan() {
        ReloadStage(draft).start()
        let freed = PruneStage(draft).freePorts()
        let base = draft.beforeDatabases + draft.lastTakenDown + freed
        var made: [ServiceName: [StepID]] = [:]
        let database = DatabaseStage(draft)
        let early = database.renewPasswordsOfParts(after: base)
        var stage = ComponentStage(draft)
        let components = stage.plan(after: base + early + draft.reloads, without: self.lockedOut)
        draft.services += components
        var renewed = early.isEmpty ? database.renewPasswords(after: base + components) : early
        // Its rules of access are in force before a role can log in.
        let rules = draft.steps.filter {
            if case .container(.reload, _, _) = $0.action { true } else { false }
        }
        renewed += CatalogStage(draft).give(after: base + components + renewed + rules.map(\.id))
        // Passwords that are renewed after the parts let services in.
        let lockedOut = self.lockedOut.union(CatalogStage(draft).lockedOut)
        for name in lockedOut.sorted() {
            draft.wait(
                for: name,
                "the password of its database role has not been set yet. It can"
                    + " only be set when there is a leader, all servers are reachable, and"
                    + " Patroni is not in failsafe mode")
        }
        for service in Self.ordered(situation.desired.services)
        where !lockedOut.contains(service.name) {
            let waits =
                service.dependsOn.flatMap { made[$0] ?? [] } + components + stage.closing + renewed
            let replicas = service.dependsOn.map(MemberStage.addition)
                .filter(draft.created.contains)
            // One running instance is replaced at a time, so that a bad change stops at the first.
            for node in service.nodes {
                let address = ContainerAddress(service.name, on: node)
                // Auth migrates its schema without a lock, so its other instances wait for the first.
                let previous = made[service.name] ?? []
                let earlier =
                    situation.observed.container(address)?.isHealthy == true
                    ? previous : service.kind == .auth ? Array(previous.prefix(1)) : []
                let steps = mend(
                    address, nil, after: base + waits + replicas + earlier,
                    starting: draft.prepared + waits,
                    done: .containerHealthy(address))
                made[service.name, default: []] += steps
                draft.services += steps
            }
        }
        let switching = draft.recreationsOfServices { declared, _ in declared.hasDatabaseAddress }
        draft.postpone(stage.closing, with: switching)
        // A container that gives up its ports early is gone before the steps that replace it.
        draft.postpone(freed, with: draft.services)
    }

    /// Parts and services that need a password which this plan cannot give to their role: nobody leads, or Postgres
    /// is left as it is. Services that are to come through a new pooler wait as well. A standby site gets its roles
    /// from the primary site.
    private var lockedOut: Set<ServiceName> {
        guard !situation.desired.isStandbySite,
            !draft.steps.contains(where: { $0.action.task is PrepareDatabase })
        else { return [] }
        let database = DatabaseStage(draft)
        let new = database.newParts
        let users = situation.desired.services.filter {
            new.contains(Pooler.service) && $0.usesPooler
        }
        return database.rotatedRoles.values
            .reduce(into: database.withoutRoles.union(database.rotatedParts)) { $0.formUnion($1) }
            .union(new).union(users.map(\.name))
    }

    /// - Parameter starting: what the start of a stopped container comes after. It takes nothing
    ///   away, so it does not wait for Postgres: a replica that cannot be mended would keep
    ///   clients out.
    func mend(
        _ address: ContainerAddress, _ component: (any Component)?, after: [StepID],
        starting: [StepID], done: Condition
    ) -> [StepID] {
        let suffix = "\(address.service)@\(address.node)"
        let role: ContainerRole = component == nil ? .service : .component
        switch situation.standing(address) {
        case .unknown: return []
        case .absent:
            return [
                draft.add(
                    "create:\(suffix)", .container(.create, address, role),
                    because: [
                        .missing("there is no container for \(address.service) on \(address.node)")
                    ],
                    after: after, done: done)
            ]
        case .present(let container, let changes):
            if !changes.isEmpty || container.state == .restarting {
                var causes = changes.map(\.cause)
                if container.state == .restarting {
                    causes.append(.broken("its container keeps restarting"))
                }
                let wayIn = component.flatMap { type(of: $0).isWayIn ? $0 : nil }
                // One of them may be down already.
                if container.state == .running, let wayIn,
                    wayIn.nodes.contains(where: situation.unknownNodes.contains)
                {
                    draft.blockUnseen(
                        address,
                        expected:
                            "every \(type(of: wayIn).title) instance to be reachable before one is taken down"
                    )
                    return []
                }
                let kept = situation.blueprint.spec(address)?.ports.map(\.host) ?? []
                for port in Set(container.ports.map(\.host)).subtracting(kept).sorted()
                where wayIn != nil {
                    draft.advise(
                        code: .proxyPortClosed,
                        "\(address) will stop listening on port \(port): clients that use this"
                            + " port must switch to another one")
                }
                return [
                    draft.add(
                        "recreate:\(suffix)", .container(.recreate, address, role), because: causes,
                        after: after, done: done, disruption: wayIn == nil ? .none : .writePause)
                ]
            }
            switch container.state {
            case .created, .exited, .dead:
                return [
                    ReloadStage(draft).early(address)
                        ?? start(address, container, role, after: starting, done: done)
                ]
            case .running where container.health == .unhealthy:
                // A service can't be well without its database, and is again once that is there.
                guard
                    component != nil || situation.health.leader != nil || !draft.created.isEmpty
                        || !draft.restarted.isEmpty
                else { return [] }
                return [
                    draft.add(
                        "restart:\(suffix)", .container(.restart, address, role),
                        because: [.broken("its health check fails")], after: after, done: done)
                ]
            case .running, .paused, .restarting, .removing: return []
            }
        }
    }

    func start(
        _ address: ContainerAddress, _ container: ObservedContainer, _ role: ContainerRole,
        after: [StepID], done: Condition
    ) -> StepID {
        draft.add(
            "start:\(address.service)@\(address.node)", .container(.start, address, role),
            because: [.broken("its container \(container.state.phrase)")], after: after,
            done: done)
    }

    /// Dependencies first; the manifest's order otherwise. A cycle was refused by the decoder.
    private static func ordered(_ services: [Service]) -> [Service] {
        var result: [Service] = []
        var rest = services
        while !rest.isEmpty {
            let names = Set(rest.map(\.name))
            let ready = rest.filter { names.isDisjoint(with: $0.dependsOn) }
            guard !ready.isEmpty else { return result + rest }
            result += ready
            rest.removeAll { names.isDisjoint(with: $0.dependsOn) }
        }
        return result
    }
}

extension Draft {
    /// Postgres goes on meanwhile, so no step tells of it.
    func tellOfServicesAway() {
        let lone = Set(situation.desired.services.filter { $0.nodes.count == 1 }.map(\.name))
        let away = steps.compactMap { step -> ServiceName? in
            guard case .container(let verb, let address, .service) = step.action,
                verb == .recreate || verb == .restart, lone.contains(address.service),
                situation.node(address.node)?.container(address.service)?.state == .running
            else { return nil }
            return address.service
        }
        guard !away.isEmpty else { return }
        let names = Set(away).sorted().map(\.rawValue).joined(separator: ", ")
        advise(
            code: .serviceBrieflyUnavailable,
            "\(names): unavailable for a few seconds during the restart, because no other"
                + " server runs the same service")
    }
}
