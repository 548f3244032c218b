extension CatalogStage {
    /// What left the manifest, and what it drops.
    func takeAway() {
        refuseToOpen()
        guard let seen = seen?.value else { return }
        // An interrupted drop leaves the database's groups behind.
        func remains(_ database: String) -> Bool {
            seen.databases[database] != nil
                || Catalog.Right.allCases.contains { seen.roles[$0.group(of: database)] != nil }
        }
        let missing =
            declared.droppedRoles.filter { seen.roles[$0] == nil }.map { "role \($0)" }
            + declared.droppedDatabases.filter { !remains($0) }.map {
                "database \($0)"
            }
        if !missing.isEmpty {
            draft.advise(
                code: .nothingToDrop,
                "nothing to drop: \(missing.abridged) not found. Remove the entry from the"
                    + " manifest, or correct the name"
            )
        }
        var last = draft.steps.map(\.id)
        for name in declared.droppedDatabases.sorted() where remains(name) {
            last += add(
                "drop-database:\(name)", DropDatabase(name: name),
                [.topology("the manifest drops this database: all of its data is deleted")],
                after: last,
                disruption: .dataLoss)
        }
        for name in declared.droppedRoles.sorted() {
            guard let role = seen.roles[name], let defaults = canDrop(name, role, seen)
            else { continue }
            last += add(
                "drop-role:\(name)", DropRole(name: name, defaultsIn: defaults),
                [.topology("the manifest drops this role: its sessions are terminated")],
                after: last,
                disruption: .dataLoss)
        }
        let roles = Set(seen.roles.filter { $0.value.given != nil }.keys)
            .subtracting(declared.roles.keys).subtracting(declared.droppedRoles).sorted()
        let databases = Set(seen.databases.filter { $0.value.given != nil }.keys)
            .subtracting(declared.databases.keys).subtracting(declared.droppedDatabases).sorted()
        var causes: [Cause] = []
        for (names, what) in [
            (roles, "its password and privileges"), (databases, "its data"),
        ]
        where !names.isEmpty {
            causes.append(
                .topology(
                    "the manifest no longer lists \(names.abridged); each is kept with \(what). To"
                        + " remove one, set its value to drop, as in \(names[0]): drop"))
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
                "\($0.value == .objects ? "owns objects" : "has privileges") in"
                    + " \($0.key.isEmpty ? "the cluster" : $0.key)"
            }
        guard !found.isEmpty else { return ties.keys.sorted() }
        draft.block(
            code: .roleHasDependencies,
            "role \(name)", seen: "the role \(found.abridged)",
            expected: "a role without objects or privileges",
            remedy:
                "Open matriarch psql in each of these databases and run REASSIGN OWNED BY"
                + " \"\(name)\" TO another role, then DROP OWNED BY \"\(name)\".")
        return nil
    }

    /// Whoever deletes or drops a role wants it to have less access, not more. Its rules end before any drop.
    private func refuseToOpen() {
        let lines = situation.live.keys.compactMap(situation.container).map { member in
            let text = member.environment[Spilo.variables.configuration]?.reveal() ?? ""
            let settings = text.holds(RoleRules.end) ? JSONValue(spiloConfiguration: text) : nil
            return (settings?["postgresql"]?["pg_hba"]?.array ?? []).compactMap(\.string)
        }
        let left = Set(Set(lines).flatMap { RoleRules.roles(in: $0, of: situation.desired).keys })
            .subtracting(declared.roles.keys)
        // Of one that nobody could ask about, the worst is assumed.
        for name in left.sorted() where seen?.value.map({ $0.roles[name]?.login == true }) ?? true {
            draft.block(
                code: .roleRestrictionsLifted,
                "role \(name)",
                seen:
                    "the role's login restrictions (from, tls) would be removed while it can still log in",
                expected: "logins to be disabled before the restrictions are removed",
                remedy:
                    "First set \(name): { login: false } and apply. To remove the"
                    + " restrictions and still allow logins, set \(name): {} and apply.")
        }
    }
}
