/// Declared roles and databases. They come right before the services that log in, and are dropped after these.
struct CatalogStage: Stage {
    let draft: Draft
    private var declared: Catalog { situation.desired.postgres.catalog }

    /// What there is to compare with; `nil`: nothing is declared.
    private var seen: Reading<ObservedCatalog>? {
        guard situation.observed.needsCatalog(for: situation.desired) else { return nil }
        if situation.isFirstStart { return .known(ObservedCatalog()) }
        return situation.observed.catalog ?? .unreachable("the observation does not have them")
    }

    /// Services that must not get another password than their role has.
    var lockedOut: Set<ServiceName> {
        guard let seen, !draft.steps.contains(where: { $0.action.task is GiveRoles })
        else { return [] }
        let waiting = declared.roles.filter { name, role in
            !situation.desired.services(of: role).isEmpty
                && seen.value.map { change(name, role, $0, marks)?.getsPassword == true } != false
        }
        let services = waiting.values.flatMap(situation.desired.services).filter { service in
            service.nodes.contains {
                guard
                    case .present(_, let changes) = situation.standing(.init(service.name, on: $0))
                else { return seen.value != nil }
                return changes.contains(where: \.isOfEnvironment)
            }
        }
        return Set(services.map(\.name))
    }

    private var marks: PasswordMarks? {
        declared.secretNames.isEmpty ? nil : PasswordMarks(situation.blueprint)
    }

    private func change(
        _ name: String, _ role: Catalog.Role, _ seen: ObservedCatalog, _ marks: PasswordMarks?
    ) -> RoleChange? {
        RoleChange(name, role, seen: seen.roles[name], mark: marks?.mark(of: name, role))
    }

    /// - Returns: what services come after.
    func give(after: [StepID]) -> [StepID] {
        guard let reading = seen else { return [] }
        guard let seen = reading.value else {
            draft.wait(
                for: "each role and database",
                "the leader did not tell of them (\(reading.reason ?? "")). Apply again once it answers")
            return []
        }
        refuseUnknownRoles(seen)
        var last = giveRoles(seen, after: after)
        let groups = declared.groups
        for name in declared.sharedDatabases.union(declared.databases.keys).sorted() {
            let own = Catalog.Right.allCases.map { $0.group(of: name) }.filter(groups.contains)
            let causes = causes(ofDatabase: name, sharedBy: own, seen)
            guard !causes.isEmpty else { continue }
            let task = GiveDatabase(name: name, isNew: seen.databases[name] == nil)
            last += add("give-database:\(name)", task, causes, after: after + last)
        }
        return last
    }

    private func giveRoles(_ seen: ObservedCatalog, after: [StepID]) -> [StepID] {
        let marks = marks
        let changes = declared.roles.compactMap { change($0.key, $0.value, seen, marks) }
            .sorted { $0.name < $1.name }
        for (name, role) in declared.roles.sorted(by: { $0.key < $1.key }) {
            if let seen = seen.roles[name] { tell(of: name, role, seen) }
        }
        guard !changes.isEmpty else { return [] }
        let renewed = changes.filter { $0.getsPassword && !$0.isNew }.map(\.name)
        if !renewed.isEmpty {
            draft.advise(
                "\(renewed.abridged): a login with another password is refused from that step on."
                    + " Open sessions stay")
        }
        // A plan lists a hundred. This tells a review of all, and of no password (S8, S10).
        let all = changes.map { change in
            "\(change.causes) \(declared.roles[change.name].flatMap { marks?.mark(of: change.name, $0) } ?? "")"
        }
        let more = changes.count - 100
        return add(
            "give-roles", GiveRoles(changes: changes),
            changes.prefix(100).flatMap(\.causes)
                + (more > 0 ? [.topology("and \(plural(more, "more role"))")] : []),
            after: after, told: all.joined(separator: "\n"))
    }

    private func tell(of name: String, _ role: Catalog.Role, _ seen: ObservedCatalog.Role) {
        let others = RoleChange.foreignGroups(role, seen)
        if !others.isEmpty {
            draft.notes.append(
                .undeclared(object: "role \(name)", what: "memberOf \(others.listed)"))
        }
        guard !seen.inherits, role.groups.contains(where: { Catalog.database(of: $0) != nil })
        else { return }
        draft.advise(
            "\(name) has NOINHERIT, so reads and writes may give it nothing. To change that:"
                + " ALTER ROLE \"\(name)\" INHERIT")
    }

    private func causes(ofDatabase name: String, sharedBy groups: [String], _ seen: ObservedCatalog)
        -> [Cause]
    {
        let wanted = declared.databases[name] ?? Catalog.Database()
        let found = seen.databases[name]
        var causes: [Cause] = found == nil ? [.missing("\(name) does not exist")] : []
        if let owner = wanted.owner, owner != found?.owner {
            causes.append(.field("owner", from: found?.owner ?? "(none)", to: owner))
        }
        guard
            found == nil || found?.extensions != nil || wanted.extensions.isEmpty && groups.isEmpty
        else {
            draft.wait(for: "database \(name)", "nobody could look into it")
            return []
        }
        let present = wanted.extensions.intersection(found?.extensions ?? [])
        if present != wanted.extensions {
            causes.append(.field("extensions", from: present.listed, to: wanted.extensions.listed))
            refuseMissing(wanted.extensions.subtracting(present), of: name, seen)
        }
        let left = Set(found?.given ?? []).subtracting(wanted.extensions)
        if !left.isEmpty {
            causes.append(.topology("left the manifest, and stay: extensions \(left.listed)"))
        }
        if groups.contains(where: { seen.roles[$0] == nil })
            || !groups.isEmpty
                && (found?.lacking != 0 || wanted.owner ?? found?.owner != found?.owner)
        {
            causes.append(.missing("the rights of its readers and writers do not fit its tables"))
        }
        return causes
    }

    private func refuseMissing(_ extensions: Set<String>, of name: String, _ seen: ObservedCatalog)
    {
        guard let available = seen.available, !DatabaseStage(draft).isImageDue else { return }
        for missing in extensions.subtracting(available).sorted() {
            let near = Suggestion.nearest(to: missing, in: available)
            draft.block(
                "database \(name)", seen: "the image has no extension \(missing)",
                expected: "one of pg_available_extensions",
                remedy: (near.map { "Did you mean \($0)? Else take" } ?? "Take")
                    + " an image that has it, or take it out of the manifest.")
        }
    }

    private func refuseUnknownRoles(_ seen: ObservedCatalog) {
        let named = declared.groups
            .union(declared.databases.values.compactMap(\.owner))
        for name in named.sorted()
        where declared.roles[name] == nil && seen.roles[name] == nil
            && Catalog.database(of: name) == nil
        {
            // This plan may make these.
            let keeper = Catalog.keeper(of: name, hasSupabase: situation.desired.hasSupabase)
            guard keeper == nil || keeper != "Supabase" && seen.available != nil else { continue }
            draft.block(
                "role \(name)", seen: "it is named as an owner or in memberOf, and does not exist",
                expected: "a role that is there, or declared",
                remedy: "Correct the name, or add it to postgres.roles.")
        }
    }

    /// What left the manifest, and what it drops.
    func takeAway() {
        guard let seen = seen?.value else { return }
        var last = draft.steps.map(\.id)
        for name in declared.droppedDatabases.sorted() where seen.databases[name] != nil {
            last += add(
                "drop-database:\(name)", DropDatabase(name: name),
                [.topology("the manifest drops it: all its rows are deleted")], after: last,
                disruption: .dataLoss)
        }
        for name in declared.droppedRoles.sorted() {
            guard let role = seen.roles[name], let defaults = canDrop(name, role, seen)
            else { continue }
            last += add(
                "drop-role:\(name)", DropRole(name: name, defaultsIn: defaults),
                [.topology("the manifest drops it: its sessions are ended")], after: last,
                disruption: .dataLoss)
        }
        let roles = Set(seen.roles.filter { $0.value.given != nil }.keys)
            .subtracting(declared.roles.keys).subtracting(declared.droppedRoles).sorted()
        let databases = Set(seen.databases.filter { $0.value.given != nil }.keys)
            .subtracting(declared.databases.keys).subtracting(declared.droppedDatabases).sorted()
        var causes: [Cause] = []
        for (names, what) in [
            (roles, "its password and rights, but no from or tls"), (databases, "its rows"),
        ]
        where !names.isEmpty {
            causes.append(
                .topology(
                    "\(names.abridged): left the manifest, and stays with \(what). To remove it,"
                        + " write \(names[0]): drop"))
        }
        guard !causes.isEmpty else { return }
        _ = add("let-go", LetGo(roles: roles, databases: databases), causes, after: last)
    }

    /// - Returns: the databases that have nothing of it but what its next tables would grant; `nil`: it can't go.
    private func canDrop(
        _ name: String, _ role: ObservedCatalog.Role, _ seen: ObservedCatalog
    ) -> [String]? {
        let ties = (role.ties ?? [:]).filter { !declared.droppedDatabases.contains($0.key) }
        let owned = seen.databases.filter {
            $0.value.owner == name && declared.databases[$0.key]?.owner == nil
                && !declared.droppedDatabases.contains($0.key)
        }
        let found =
            owned.keys.sorted().map { "owns the database \($0)" }
            + ties.sorted { $0.key < $1.key }.filter { $0.value != .defaults }.map {
                "\($0.value == .objects ? "owns objects" : "has rights") in"
                    + " \($0.key.isEmpty ? "the cluster" : $0.key)"
            }
        guard !found.isEmpty else { return ties.keys.sorted() }
        draft.block(
            "role \(name)", seen: "it \(found.abridged)", expected: "that nothing belongs to it",
            remedy:
                "Hand that over in each of these databases, by matriarch psql: REASSIGN OWNED BY"
                + " \"\(name)\" TO another role, then DROP OWNED BY \"\(name)\".")
        return nil
    }

    /// S4: a member that nobody sees may lack the role's rules of access, and lead one day.
    private func add(
        _ name: String, _ task: some CatalogTask, _ causes: [Cause], after: [StepID],
        told: String? = nil, disruption: Disruption = .none
    ) -> [StepID] {
        guard situation.unknownNodes.isEmpty else {
            draft.wait(for: task.words.object, situation.unseen)
            return []
        }
        let contents = told.flatMap { situation.fingerprint?(ResolvedText(sensitive: Secret($0))) }
        return [
            draft.add(
                name, .task(task), because: causes, after: after, guards: [.clusterSettled],
                done: .commandSucceeded, limit: .seconds(600), disruption: disruption,
                contents: contents.map { ["SQL": $0] } ?? [:])
        ]
    }
}

extension [String] {
    /// The first of many say enough.
    var abridged: String {
        count > 4
            ? prefix(3).joined(separator: ", ") + " and \(count - 3) more"
            : joined(separator: ", ")
    }
}
