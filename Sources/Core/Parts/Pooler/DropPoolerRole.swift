/// Removes the role and the function by which a former pooler read password hashes.
struct DropPoolerRole: Action.Task {
    /// The servers whose note says that the role was created.
    var nodes: [NodeName]

    var json: JSONValue { .term("database", verb: "drop_role", ["name": .string(Pooler.role)]) }

    func traits(in topology: Topology) -> Traits {
        Traits(
            reads: topology.everywhere.union([.patroni]),
            words: Words(.remove, "role \(Pooler.role)", "drop"))
    }

    /// The notes change last, so an interrupted step is planned again.
    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(try facts.leader())
        let sql = ResolvedText(Self.script(database: facts.topology.desired.postgres.database))
        let drop = try Command.psql(sql, summary: "drop \(Pooler.role)", in: place.container.id)
        return try [.command(drop, on: place.node)]
            + nodes.map {
                .command(try .writeFiles([note(facts.blueprint)], in: facts.project), on: $0)
            }
    }

    func note(_ blueprint: Blueprint) -> FileSpec {
        DatabaseText.noteOfStatements.file(blueprint.database.statements)
    }

    /// The role is disabled first, because anybody can keep it from being dropped by granting it a privilege.
    static func script(database: String) -> String {
        let role = Pooler.role
        return DatabaseText.settings
            + DatabaseText.run(
                "ALTER ROLE \(role) NOLOGIN PASSWORD NULL",
                where: "to_regrole('\(role)') IS NOT NULL")
            + "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '\(role)';\n"
            + DatabaseText.connect(to: database) + """
                DROP ROUTINE IF EXISTS \(Pooler.lookUp)(text) CASCADE;
                DO $$ BEGIN DROP SCHEMA IF EXISTS \(role);
                EXCEPTION WHEN dependent_objects_still_exist THEN NULL; END $$;
                DO $$ BEGIN DROP ROLE IF EXISTS \(role);
                EXCEPTION WHEN dependent_objects_still_exist THEN NULL; END $$;

                """
    }
}

extension Draft {
    /// Drops the lookup role after the last PgBouncer is gone, also where an earlier apply removed the containers.
    func dropRoleOfFormerPooler() {
        guard situation.desired.pooler == nil else { return }
        let nodes = situation.desired.nodes.map(\.name).filter(notesPoolerRole)
        guard !nodes.isEmpty else { return }
        guard situation.unknownNodes.isEmpty, situation.health.leader != nil || !created.isEmpty
        else {
            return wait(
                for: "role \(Pooler.role)",
                "the role can be dropped only when there is a leader and every server is reachable")
        }
        add(
            "drop-role:\(Pooler.role)", .task(DropPoolerRole(nodes: nodes)),
            because: [
                .topology(
                    "the pooler was removed from the manifest, so its role and the function"
                        + " \(Pooler.lookUp) are dropped"
                )
            ], after: steps.map(\.id), guards: [.clusterSettled], done: .commandSucceeded,
            limit: .seconds(300))
    }

    private func notesPoolerRole(_ name: NodeName) -> Bool {
        let (note, node) = (DatabaseText.noteOfStatements, situation.node(name))
        guard node?.files[note.path] != nil else { return false }
        // A saved observation has only the note's digest, which matches no other text than the present one.
        return note.content(on: node, among: [situation.blueprint.database.statements])?
            .holds(Pooler.lookUp) ?? true
    }
}
