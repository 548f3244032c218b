/// What the roles and databases return to when their keys, or their whole entries, have left the manifest.
///
/// The servers' `DeclaredKeys` also have the keys that needed no step. The table `matriarch.declared` has those that a
/// step has set, and a restore brings that table back together with their values.
///
/// An entry that has left is first treated as an empty one, which ends the access that the manifest gave. `LetGo` then
/// deletes its row in `matriarch.declared`. An entry without such a row was never changed by an apply, and stays as it is.
extension CatalogStage {
    private var removed: RemovedKeys { situation.topology.removedKeys }

    func formerRoles(_ seen: ObservedCatalog) -> [String] {
        Set(seen.roles.filter { $0.value.given != nil }.keys)
            .subtracting(declared.roles.keys).subtracting(declared.droppedRoles).sorted()
    }

    func formerDatabases(_ seen: ObservedCatalog) -> [String] {
        Set(seen.databases.filter { $0.value.given != nil }.keys)
            .subtracting(declared.databases.keys).subtracting(declared.droppedDatabases).sorted()
    }

    /// Whether a part of the cluster, such as Supabase, has taken over a role that the manifest once listed.
    func isTakenOver(_ role: String) -> Bool {
        let desired = situation.desired
        return Catalog.keeper(
            of: role, replicas: desired.postgres.replicationUser, hasSupabase: desired.hasSupabase)
            != nil
    }

    /// A role of the manifest, with the defaults in place of its removed keys.
    func wanted(_ role: Catalog.Role, named name: String, _ seen: ObservedCatalog.Role?)
        -> Catalog.Role
    {
        var role = withoutRemovedAttributes(role, named: name, seen)
        // A password implies the login, and so does keeping that password.
        let wasImplied = seen?.mark != nil || seen?.givenKeys?.contains("login") == true
        let hadLogin = removed.contains(.login(role: name)) || wasImplied && !role.keepsPassword
        if role.mayLogIn == nil, role.password == nil, hadLogin { role.mayLogIn = false }
        return role
    }

    /// The changes to the roles that have left the manifest. A role keeps a login and a password that it had before
    /// the manifest listed it, because other applications may depend on them.
    func changesOfFormerRoles(_ seen: ObservedCatalog) -> [RoleChange] {
        formerRoles(seen).filter { !isTakenOver($0) }.compactMap { name in
            let found = seen.roles[name]
            var role = withoutRemovedAttributes(Catalog.Role(), named: name, found)
            if found?.hasGivenLogin == true || found?.hasGivenPassword == true {
                role.mayLogIn = false
            }
            var change = RoleChange(name, role, seen: found, mark: nil)
            change?.isLeaving = true
            return change
        }
    }

    private func withoutRemovedAttributes(
        _ role: Catalog.Role, named name: String, _ seen: ObservedCatalog.Role?
    ) -> Catalog.Role {
        var role = role
        for attribute in Catalog.Attribute.allCases where role.attributes[attribute] == nil {
            let wasDeclared =
                removed.contains(.attribute(attribute, role: name))
                || seen?.givenKeys?.contains(attribute.rawValue) == true
            if wasDeclared { role.attributes[attribute] = false }
        }
        return role
    }

    /// The owner that a database is to have; `nil` leaves the owner as it is.
    func wantedOwner(of name: String, _ seen: ObservedCatalog.Database?) -> String? {
        if let owner = declared.databases[name]?.owner { return owner }
        guard let seen, declared.databases[name] != nil || seen.given != nil else { return nil }
        let wasDeclared =
            removed.contains(.owner(database: name)) || seen.givenKeys?.contains("owner") == true
        return wasDeclared ? "postgres" : nil
    }
}
