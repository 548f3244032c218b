/// The rule for all SQL that Matriarch runs as a superuser (S17).
///
/// A database's owner can create schemas, functions and operators, and can set the database's default `search_path`
/// and `role`. So every session resolves names in `pg_catalog` alone, and uses another schema only after checking that
/// superusers own it. `SuperuserRuleTests` holds every psql call to this rule.
enum SuperuserSQL {
    /// Overrides the defaults that a database's owner may have set. It has to follow each `\connect`.
    static let session = """
        SET role = none;
        SET search_path = pg_catalog, pg_temp;
        """

    /// An SQL condition that is true if a non-superuser owns the schema. It is false for a missing schema.
    ///
    /// - Parameter withContents: also true if a non-superuser owns a function or a relation in the schema.
    static func isUntrusted(schema: String, withContents: Bool = true) -> String {
        let contents = """

            UNION ALL SELECT proowner FROM pg_proc WHERE pronamespace = n.oid
            UNION ALL SELECT relowner FROM pg_class WHERE relnamespace = n.oid
            """
        // As a join with pg_roles, this would read all of pg_proc once for each role.
        return """
            EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = \(DatabaseText.literal(schema))
            AND NOT ARRAY(SELECT oid FROM pg_roles WHERE rolsuper)
            @> ARRAY(SELECT n.nspowner\(withContents ? contents : "")))
            """
    }

    /// A statement that fails if the schema is untrusted. It belongs after `CREATE … IF NOT EXISTS`, because somebody
    /// else can create the object between an earlier check and that statement.
    ///
    /// Servers record this SQL, so a change to it gives every cluster with a pooler one more step.
    static func requireTrusted(schema: String, withContents: Bool = true) -> String {
        fail(
            if: isUntrusted(schema: schema, withContents: withContents),
            "a role that is not a superuser owns the schema \(schema)"
                + (withContents ? " or an object in it" : "")
                + ", so Matriarch does not use the schema. Rename it and try again")
    }

    /// Runs one read-only query in a member's container.
    static func question<Answer>(
        _ query: String, database: String, in container: String, on node: NodeName,
        read: @escaping @Sendable ([UInt8]) throws -> Answer
    ) -> Question<Answer> {
        let program = ServerProgram.readingPostgres(PackageResources.reading_query_sh).text(with: [
            "programs": Spilo.paths.programs, "query": query,
            "database": DatabaseText.address(database),
        ])
        return Question(on: node, within: .seconds(30), read: read) {
            "exec docker exec \(try ShellWord.quote(container)) sh -c \(try ShellWord.quote(program))\n"
        }
    }

    /// A statement that raises `message` if the condition is true.
    static func fail(if condition: String, _ message: String) -> String {
        let body =
            "BEGIN IF \(condition)\nTHEN RAISE USING MESSAGE = \(DatabaseText.literal(message)); END IF; END"
        return "DO \(DatabaseText.literal(body));"
    }
}

extension ServerProgram {
    /// A program that can call `prepare_session`, and takes the parameter `programs`.
    static func readingPostgres(_ source: [UInt8]) -> ServerProgram {
        ServerProgram(PackageResources.reading_session_sh + source)
    }
}

extension Command {
    /// `PGOPTIONS` of every superuser session, so that its first statement already follows `SuperuserSQL`.
    static let ownNames = "--search_path=pg_catalog"
}
