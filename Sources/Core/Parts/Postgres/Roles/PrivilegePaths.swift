/// The ways in which declared roles can become superusers although the manifest does not say so.
struct PrivilegePaths {
    let declared: Catalog
    let seen: ObservedCatalog

    /// Realtime connects as a superuser, and runs the triggers of the tables that this role owns.
    private static let realtimeOwner = "supabase_realtime_admin"

    /// What makes the members of a role administrators, as a clause; `nil` if nothing does.
    private func power(of name: String) -> String? {
        let attributes = seen.roles[name]?.attributes ?? []
        if attributes.contains("superuser") { return "is a superuser" }
        if attributes.contains("createrole") { return "has CREATEROLE" }
        if Catalog.superuserGroups.contains(name) { return "gives access to the server's files" }
        return name == Self.realtimeOwner ? "owns tables that a superuser writes to" : nil
    }

    /// One sentence for each of the first few roles that have such a path.
    var undeclared: [String] {
        var members: [String: [String]] = [:]
        for (name, role) in seen.roles {
            for group in role.groups ?? [] { members[group, default: []].append(name) }
        }
        let powerful = seen.roles.keys.filter { power(of: $0) != nil }
        let suspects = reachable(from: powerful) { members[$0] ?? [] }
            .filter { declared.roles[$0] != nil && seen.roles[$0]?.login == true }
        var found: [String] = []
        for name in suspects.sorted() where found.count < 5 {
            if let path = undeclaredPath(from: name) { found.append(path) }
        }
        return found
    }

    private func undeclaredPath(from start: String) -> String? {
        let intended = reachable(from: [start]) { Array(declared.roles[$0]?.groups ?? []) }
        guard intended.isDisjoint(with: Catalog.superuserGroups) else { return nil }
        func isIntended(_ name: String) -> Bool {
            guard seen.roles[name]?.attributes?.contains("superuser") != true else { return false }
            return intended.contains(name) && declared.roles[name]?.attributes[.createrole] == true
                || name == Self.realtimeOwner
                    && !intended.isDisjoint(with: [name, SupabaseDeveloper.role])
        }
        // A breadth-first search, so that the shortest path is reported.
        var (queue, next, reachedFrom) = ([start], 0, [start: start])
        while next < queue.count {
            let name = queue[next]
            next += 1
            if let power = power(of: name), !isIntended(name) {
                guard name != start else { return "\(start) \(power)" }
                let between = sequence(first: name) { reachedFrom[$0] }.dropFirst()
                    .prefix { $0 != start }.reversed()
                return "\(start) can act as \(name), which \(power)"
                    + (between.isEmpty ? "" : " (through \(Array(between).abridged))")
            }
            for group in (seen.roles[name]?.groups ?? []).sorted() where reachedFrom[group] == nil {
                reachedFrom[group] = name
                queue.append(group)
            }
        }
        return nil
    }
}

extension Look {
    /// `nil` if the manifest declares no roles.
    var privilegeCheck: Promise? {
        let declared = topology.desired.postgres.catalog
        guard !declared.roles.isEmpty, !topology.desired.isStandbySite else { return nil }
        let name = "no role has an undeclared path to a superuser"
        guard let seen = observed.catalog.value else {
            return Promise(
                code: .checkRolePrivileges, name, .unknown,
                "the roles could not be read from the leader",
                remedy: "see matriarch status")
        }
        let paths = PrivilegePaths(declared: declared, seen: seen).undeclared
        return Promise(
            code: .checkRolePrivileges, name, paths.isEmpty ? .holds : .broken,
            paths.isEmpty
                ? "\(plural(declared.roles.count, "declared role")) checked"
                : paths.joined(separator: "; "),
            remedy: "close the path or declare it: matriarch explain check-role-privileges")
    }
}
