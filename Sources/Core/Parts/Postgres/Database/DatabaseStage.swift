/// The manifest's database, and Supabase's roles in it.
struct DatabaseStage: Stage {
    let draft: Draft
    private var text: DatabaseText { situation.blueprint.database }

    /// - Parameter isUpdated: members have their images by then.
    func plan(isUpdated: Bool) {
        let waits = text.dependsOnImage && isImageDue
        // The next image may lack a library without which rest could not log in: it is let go first.
        let isTwice =
            waits && !text.refusesUnfiltered && notes.contains { $0.revision == 3 }
        let task = PrepareDatabase(isBeforeImage: isTwice && !isUpdated, formerLogins: formerLogins)
        guard waits == isUpdated || isTwice, !isThere || !task.formerLogins.isEmpty, canPrepare
        else { return }
        let name = situation.desired.postgres.database
        var causes: [Cause] = []
        let roles = text.rolesWithPassword.joined(separator: ", ")
        let kept =
            "existing objects and data are kept"
            + (roles.isEmpty ? "" : ", but the manifest sets the passwords of \(roles)")
        if !task.formerLogins.isEmpty {
            causes.append(
                .topology(
                    "Supabase is no longer in the manifest; its schemas and roles are kept, without passwords"
                ))
        } else if let lack = notes.first.flatMap(text.lack) {
            causes.append(.broken(lack))
            causes.append(.topology(kept))
        } else {
            causes.append(
                .missing(
                    notes.isEmpty
                        ? "database \(name) has not been prepared yet; \(kept)"
                        : "cluster components need additional objects in database \(name); \(kept)")
            )
        }
        let id = add(
            "database:\(name)\(isTwice && isUpdated ? ":again" : "")",
            task, because: causes + renewals,
            after: draft.beforeDatabases + (isUpdated ? draft.lastTakenDown : []))
        draft.created.append(id)
        draft.founded?.append(id)
    }

    /// Roles get new passwords right before their services: those lose their connections when the lead moves.
    func renewPasswords(after: [StepID]) -> [StepID] {
        let causes = renewals
        guard isThere, !causes.isEmpty, canPrepare else { return [] }
        return [
            add(
                "database:\(situation.desired.postgres.database)", PrepareDatabase(),
                because: causes, after: after)
        ]
    }

    private var formerLogins: [NodeName: [String]] {
        guard !text.hasSupabase, !situation.isFirstStart else { return [:] }
        var logins: [NodeName: [String]] = [:]
        for node in situation.desired.nodes.map(\.name) {
            let noted = situation.node(node)?.settings(in: PreparedDatabase.note.path)
            let roles = DatabaseText.loginRoleNames.filter {
                noted?[$0] != nil && situation.desired.postgres.catalog.roles[$0] == nil
            }
            if !roles.isEmpty { logins[node] = roles }
        }
        // Every note has to be corrected, but only a member's server has a say in the database (S14).
        return situation.desired.memberNodes.contains { logins[$0] != nil } ? logins : [:]
    }

    private var isThere: Bool {
        let statements = text.statements
        return notes.contains { text.lack(of: $0) == nil }
            && (statements.isEmpty
                || nodes.contains {
                    DatabaseText.noteOfStatements.content(on: $0, among: [statements]) == statements
                })
    }

    private var canPrepare: Bool {
        situation.unknownNodes.isEmpty && !situation.desired.isStandbySite
            && (situation.health.leader != nil || !draft.created.isEmpty)
    }

    private var renewals: [Cause] {
        guard situation.observed.hasUntrustedLookup else { return newPasswords }
        let cause =
            "the function \(Pooler.lookUp) is recreated, because a non-superuser role controls it"
        return [.broken(cause)] + newPasswords
    }

    private var newPasswords: [Cause] {
        rotatedRoles.merging(rolesOfParts) { $0.union($1) }.sorted { $0.key < $1.key }.map {
            role, services in
            let users = services.sorted().map(\.rawValue).joined(separator: ", ")
            return .topology(
                "the password of the role \(role) is set to the current value of its secret, for use by \(users)"
            )
        }
    }

    /// Roles of parts that may have another password than the part.
    private var rolesOfParts: [String: Set<ServiceName>] {
        let parts = situation.desired.components.withContainers.filter { part in
            part.addresses.contains { address in
                if case .absent = situation.standing(address) { return true }
                let answer = situation.observed.components[part.service]?[address.node]?.value
                return getsPassword(address) || answer.map(part.isRefused) == true
            }
        }
        return parts.reduce(into: [:]) { found, part in
            for role in type(of: part).roles.keys { found[role] = [part.service] }
        }
    }

    /// Parts that would be refused with the password that they are about to get.
    var rotatedParts: Set<ServiceName> {
        let parts = situation.desired.components.withContainers.filter {
            !type(of: $0).roles.isEmpty && $0.addresses.contains(where: getsPassword)
        }
        return Set(parts.map(\.service))
    }

    /// Parts that log in, and that no server has had yet: nobody gave the database their roles.
    var newParts: Set<ServiceName> {
        let parts = situation.desired.components.withContainers.filter { part in
            !type(of: part).roles.isEmpty
                && part.addresses.allSatisfy { address in
                    if case .present = situation.standing(address) { return false }
                    return situation.wasMade(address) != true
                }
        }
        return Set(parts.map(\.service))
    }

    private func getsPassword(_ address: ContainerAddress) -> Bool {
        guard case .present(_, let changes) = situation.standing(address) else { return false }
        // The scrapers' password is no role's.
        return changes.contains {
            $0.isOfEnvironment && $0.new == .secret
                && $0.field.variable != HostExporter.passwordHashVariable
        }
    }

    /// Before the parts that log in are made.
    func renewPasswordsOfParts(after: [StepID]) -> [StepID] {
        rolesOfParts.isEmpty ? [] : renewPasswords(after: after)
    }

    private func add(
        _ name: String, _ task: PrepareDatabase, because causes: [Cause], after: [StepID]
    ) -> StepID {
        var contents: [String: String] = [:]
        if case .known(let script) = text.script {
            contents["SQL"] = situation.fingerprint?(script)
        }
        return draft.add(
            name, .task(task), because: causes, after: after, guards: [.clusterSettled],
            done: .commandSucceeded, limit: .seconds(300), contents: contents)
    }

    var isImageDue: Bool {
        situation.topology.members.contains { member in
            guard case .present(_, let changes) = situation.standing(member.address)
            else { return false }
            return changes.contains { $0.field == .image }
        }
    }

    private var notes: [PreparedDatabase] { text.notes(nodes) }

    /// What is left from before a new cluster says nothing of that one.
    private var nodes: [ObservedNode] {
        situation.isFirstStart
            ? [] : situation.desired.nodes.compactMap { situation.node($0.name) }
    }

    /// Services that nobody has made yet, and whose roles the database lacks.
    var withoutRoles: Set<ServiceName> {
        guard notes.isEmpty else { return [] }
        let roles = Set(text.rolesWithPassword)
        let services = situation.desired.services.filter {
            $0.environment.secretNames.contains { roles.contains($0.rawValue) }
        }
        // Where one was made, the roles were, too.
        let areNew = services.allSatisfy { service in
            service.nodes.allSatisfy {
                let address = ContainerAddress(service.name, on: $0)
                guard case .absent = situation.standing(address) else { return false }
                return situation.wasMade(address) != true
            }
        }
        return areNew ? Set(services.map(\.name)) : []
    }

    /// Roles whose secret may be another than the database's, by the services that are about to
    /// get it: a service with a new password and a role with the old one is locked out.
    var rotatedRoles: [String: Set<ServiceName>] {
        let roles = Set(text.rolesWithPassword)
        var found: [String: Set<ServiceName>] = [:]
        for service in situation.desired.services {
            for node in service.nodes {
                let address = ContainerAddress(service.name, on: node)
                guard case .present(_, let changes) = situation.standing(address) else { continue }
                let fields = Set(changes.map(\.field))
                let changed = service.environment.filter {
                    fields.contains(.environment($0.key))
                }
                let altered = service.environment.secretNames.filter {
                    situation.hasOtherPassword($0.rawValue)
                }
                for secret in Set(changed.secretNames).union(altered)
                where roles.contains(secret.rawValue) {
                    found[secret.rawValue, default: []].insert(service.name)
                }
            }
        }
        return found
    }
}
