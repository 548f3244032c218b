/// Removes the role of a component that has left the manifest, and the function by which a pooler read password hashes.
struct DropPartRole: Action.Task {
    var role: String
    /// The servers whose note says that the role was created.
    var nodes: [NodeName]

    var json: JSONValue { .term("database", verb: "drop_role", ["name": .string(role)]) }

    func traits(in topology: Topology) -> Traits {
        Traits(
            reads: topology.everywhere.union([.patroni]),
            words: Words(.remove, "role \(role)", "drop"))
    }

    /// The notes change last, so an interrupted step is planned again.
    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(try facts.leader())
        let sql = ResolvedText(script(database: facts.topology.desired.postgres.database))
        let drop = try Command.psql(sql, summary: "drop \(role)", in: place.container.id)
        return try [.command(drop, on: place.node)]
            + nodes.map {
                .command(try .writeFiles([note(facts.blueprint)], in: facts.project), on: $0)
            }
    }

    func note(_ blueprint: Blueprint) -> FileSpec {
        DatabaseText.noteOfStatements.file(blueprint.database.statements)
    }

    /// The role is disabled first, because anybody can keep it from being dropped by granting it a privilege.
    func script(database: String) -> String {
        let exists = "to_regrole('\(role)') IS NOT NULL"
        let belongings =
            role == Pooler.role
            ? DatabaseText.connect(to: database) + """
                DROP ROUTINE IF EXISTS \(Pooler.lookUp)(text) CASCADE;
                DO $$ BEGIN DROP SCHEMA IF EXISTS \(role);
                EXCEPTION WHEN dependent_objects_still_exist THEN NULL; END $$;

                """
            : DatabaseText.run("REVOKE ALL ON DATABASE postgres FROM \(role)", where: exists)
        return DatabaseText.settings
            + DatabaseText.run("ALTER ROLE \(role) NOLOGIN PASSWORD NULL", where: exists)
            + "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '\(role)';\n"
            + belongings + """
                DO $$ BEGIN DROP ROLE IF EXISTS \(role);
                EXCEPTION WHEN dependent_objects_still_exist THEN NULL; END $$;

                """
    }
}

extension Draft {
    /// Drops the roles of a component that has left the manifest, after all steps so far.
    ///
    /// Preparing the database for the remaining parts replaces the note that names a role. So a remaining container of
    /// the component counts as evidence too, and a removal that is planned later waits for this step.
    func dropRolesOfFormer(_ kind: any Component.Type) {
        guard situation.desired.components.declared(kind.service) == nil,
            !situation.desired.isStandbySite
        else { return }
        let servers = situation.desired.nodes.map(\.name)
        let isLeft = servers.compactMap { situation.node($0)?.container(kind.service) }.contains {
            situation.desired.components.kind(of: $0, key: situation.observed.key) != nil
        }
        for role in kind.roles.keys.sorted() {
            let noted = servers.filter { notesRole(role, on: $0) ?? isLeft }
            guard isLeft || !noted.isEmpty else { continue }
            guard situation.unknownNodes.isEmpty, situation.health.leader != nil || !created.isEmpty
            else {
                wait(
                    for: "role \(role)",
                    "the role can be dropped only when there is a leader and every server is reachable"
                )
                continue
            }
            let cause =
                role == Pooler.role
                ? "the pooler was removed from the manifest, so its role and the function \(Pooler.lookUp) are dropped"
                : "\(kind.title) was removed from the manifest, so its role is dropped"
            services.append(
                add(
                    "drop-role:\(role)", .task(DropPartRole(role: role, nodes: noted)),
                    because: [.topology(cause)], after: steps.map(\.id), guards: [.clusterSettled],
                    done: .commandSucceeded, limit: .seconds(300)))
        }
    }

    /// `nil` in a saved observation, which has only the note's digest, unless that is the digest of the present text.
    private func notesRole(_ role: String, on name: NodeName) -> Bool? {
        let (note, node) = (DatabaseText.noteOfStatements, situation.node(name))
        guard node?.files[note.path] != nil else { return false }
        return note.content(on: node, among: [situation.blueprint.database.statements])?
            .holds(role)
    }
}
