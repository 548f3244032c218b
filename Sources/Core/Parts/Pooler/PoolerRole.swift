/// How PgBouncer learns the passwords of clients, so that nobody keeps a list of them.
extension Pooler {
    static let lookUp = "\(role).user_lookup"

    /// An SQL condition that is true if a non-superuser can decide what the lookup function returns.
    static let isLookupUntrusted = SuperuserSQL.isUntrusted(schema: role)

    /// Superusers never come through a pooler. PgBouncer does
    /// not look whether a role may log in at all, and until when.
    ///
    /// An untrusted schema is renamed. Refusing it would leave the lookup with its owner, and dropping it could
    /// delete somebody's tables.
    package func statements(_ topology: Topology) -> String {
        let role = Self.role
        return """
            SELECT 'CREATE ROLE \(role)'
            WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '\(role)')
            \\gexec
            BEGIN;
            ALTER ROLE \(role) LOGIN;
            SELECT 'DROP ROUTINE IF EXISTS \(Self.lookUp)(text) CASCADE',
            'REVOKE ALL ON SCHEMA \(role) FROM \(role) CASCADE',
            format('ALTER SCHEMA \(role) RENAME TO %I', 'untrusted_pooler_' || txid_current())
            WHERE \(Self.isLookupUntrusted)
            \\gexec
            CREATE SCHEMA IF NOT EXISTS \(role);
            \(SuperuserSQL.requireTrusted(schema: role))
            REVOKE ALL ON SCHEMA \(role) FROM PUBLIC;
            GRANT USAGE ON SCHEMA \(role) TO \(role);
            CREATE OR REPLACE FUNCTION \(Self.lookUp)(IN i_username text, OUT uname text, OUT phash text)
            LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
            SELECT rolname::text, rolpassword FROM pg_authid
            WHERE rolname = i_username AND rolcanlogin AND NOT rolsuper AND rolpassword IS NOT NULL
            AND (rolvaliduntil IS NULL OR rolvaliduntil > now())
            $$;
            REVOKE ALL ON FUNCTION \(Self.lookUp)(text) FROM PUBLIC;
            GRANT EXECUTE ON FUNCTION \(Self.lookUp)(text) TO \(role);
            COMMIT;

            """
    }

    package func tell(_ concerns: Concerns) {
        reportFullPools(concerns)
        guard concerns.observed.hasUntrustedLookup else { return }
        concerns.tell(
            code: .poolerLookupUntrusted,
            .part, .critical, of: .other(Self.lookUp),
            "a non-superuser role controls PgBouncer's password lookup function and can log in as other roles",
            remedy:
                "run matriarch apply to replace the lookup function, then change the passwords of all roles"
        )
    }
}

extension Observed {
    /// Whether a PgBouncer reported that a non-superuser owns its lookup function or that function's schema.
    var hasUntrustedLookup: Bool { poolers.values.contains(where: \.isLookupUntrusted) }
}
