/// Names every obstacle to a migration with its remedy, and everything that a migration leaves out.
struct MigrationPreflight {
    let draft: Draft
    let survey: MigrationSurvey
    let source: MigrationSurvey.Source

    private var desired: Desired { draft.situation.desired }

    /// Before the schema is loaded.
    func checkStart() {
        checkSourceServer()
        checkSourceData()
        checkCluster()
        MigrationLocale(draft: draft, survey: survey).check()
        reportOmissions()
        reportRollback()
    }

    private func checkSourceServer() {
        if source.isStandby {
            block(
                .migrationSource, seen: "it is a standby", expected: "a primary",
                remedy: "Use the address of the primary.")
        }
        if source.version > survey.cluster.version {
            block(
                .migrationSource, seen: "it runs PostgreSQL \(source.version)",
                expected: "at most the cluster's version, \(survey.cluster.version)",
                remedy: "Upgrade the cluster first (docs/change/upgrades.md).")
        }
        if source.walLevel != "logical" {
            block(
                .migrationSource, seen: "wal_level is \(source.walLevel)", expected: "logical",
                remedy:
                    "Set wal_level = logical (docs/setup/managed-services.md names each provider's setting), and restart the source."
            )
        }
        if source.freeSlots < 3 {
            block(
                .migrationSource, seen: "too few replication slots or WAL senders are free",
                expected: "three of each: one for changes, and two for the initial copy",
                remedy: "Raise max_replication_slots and max_wal_senders, and restart the source.")
        }
        if !source.canReplicate {
            block(
                .migrationPrivileges, seen: "the role cannot start replication",
                expected: "the attribute REPLICATION",
                remedy: "Run ALTER ROLE … REPLICATION (on RDS: GRANT rds_replication TO …).")
        }
        if !source.canCreate {
            block(
                .migrationPrivileges, seen: "the role cannot create a publication",
                expected: "the privilege CREATE on the database",
                remedy: "Run GRANT CREATE ON DATABASE … TO ….")
        }
        if source.hasMigration {
            block(
                .migrationLeftovers, seen: "it has the schema matriarch_migration",
                expected: "a database that takes part in no other migration",
                remedy:
                    "Run matriarch migrate finish for the other migration, or see “The cluster is lost” in docs/setup/migrate.md. If that one has cut over, this source is out of date."
            )
        }
    }

    /// Before the first apply, the declared roles do not exist yet.
    private func undeclared(_ roles: [String]) -> [String] {
        roles.filter { !survey.cluster.lacksDatabase || desired.postgres.catalog.roles[$0] == nil }
    }

    /// What the proof's comparison would not find, so that it is checked again before a proof.
    func checkRolesAndJobs() {
        block(
            .migrationSchema, undeclared(source.unknownRoles),
            "the cluster has no equivalent for the roles",
            expected:
                "a role in the cluster for each owner and grantee, and their members that can log in",
            remedy:
                "Declare each in postgres.roles and apply, or map it to another role or to drop in"
                + " migration.roles.")
        if source.hasCronJobs {
            block(
                .migrationData, seen: "pg_cron's jobs cannot be migrated",
                expected: "no jobs, because they could run as another role in the cluster",
                remedy:
                    "List cron.job in migration.excludeTableData, and schedule the jobs again after the cutover."
            )
        }
    }

    /// What can also appear later, so that it is checked again before a cutover.
    func checkSourceData() {
        checkRolesAndJobs()
        block(
            .migrationPrivileges, source.notOwned, "the role does not own",
            expected: "ownership of every table and sequence, which publishing requires",
            remedy:
                "Make the role of migration.source a member of their owner with GRANT, or list the schema in migration.excludeSchemas."
        )
        block(
            .migrationPrivileges, source.rowSecurity, "row security hides rows of",
            expected: "a role that sees every row, because hidden rows would not be copied",
            remedy: "Run ALTER ROLE … BYPASSRLS.")
        block(
            .migrationPrivileges, source.unreadableExtensionTables,
            "the role cannot read all rows of the extensions' tables",
            expected: "a role that can copy them",
            remedy:
                "Grant it SELECT, and BYPASSRLS for row security, or list the table in migration.excludeTableData."
        )
        block(
            .migrationData, source.incomparable, "rows cannot be identified in",
            expected: "a primary key, because a column type such as json has no equality operator",
            remedy: "Add a primary key, or list the table in migration.excludeTableData.")
        block(
            .migrationData, source.unlogged, "replication skips the unlogged tables",
            expected: "logged tables",
            remedy: "Run ALTER TABLE … SET LOGGED, or list the table in migration.excludeTableData."
        )
        block(
            .migrationData, source.subscriptions, "it receives changes from the subscriptions",
            expected: "no enabled subscription, because a cutover cannot stop its writes",
            remedy: "Disable the subscriptions, and create them in the cluster after the cutover.")
        block(
            .migrationData, source.generatedIdentities, "a generated column identifies the rows of",
            expected: "a replica identity without generated columns, which are not replicated",
            remedy: "Add a primary key of ordinary columns, and set REPLICA IDENTITY DEFAULT.")
        block(
            .migrationData, source.replicaTriggers,
            "replication would fire the ALWAYS or REPLICA triggers of",
            expected: "triggers that fire only on the side that accepts writes",
            remedy:
                "Run ALTER TABLE … ENABLE TRIGGER … (or DISABLE) until the migration is finished.")
        if source.largeObjects > 0 {
            block(
                .migrationData, seen: "it has \(plural(source.largeObjects, "large object"))",
                expected: "none, because logical replication skips them",
                remedy: "Convert them to bytea, or use pg_dump and matriarch backup load instead.")
        }
    }

    private func checkCluster() {
        block(
            .migrationSchema, source.missingExtensions, "the cluster's image lacks the extensions",
            expected: "every extension of the source",
            remedy:
                "Add them to the image (examples/image), or list unused ones in migration.excludeExtensions."
        )
        block(
            .migrationSchema, source.movedExtensions, "the cluster has another schema for",
            expected: "the same schema, because column types and defaults name it",
            remedy: "Run ALTER EXTENSION … SET SCHEMA … with matriarch psql.")
        block(
            .migrationSchema, source.unknownExclusions, "it does not have the excluded",
            expected: "names of existing schemas, and of tables or partitions as schema.table",
            remedy: "Correct the names in the migration block.")
        block(
            .migrationSchema, undeclared(survey.cluster.missingRoles), "it does not have the roles",
            of: "cluster", expected: "every role that migration.roles maps to",
            remedy: "Declare each in postgres.roles, and apply.")
        block(
            .migrationLeftovers, survey.cluster.tables, "its database already has", of: "cluster",
            expected: "no tables in the schemas that are migrated",
            remedy:
                "Choose an empty database with migration.database, or list their schema in migration.excludeSchemas."
        )
        block(
            .migrationData, survey.start?.pathDependent ?? [],
            "replication would run these functions without a search_path:",
            expected: "functions that name each object with its schema",
            remedy:
                "Run ALTER FUNCTION … SET search_path = public in the source. For an extension's"
                + " function, update the extension, or drop the index until the migration is finished."
        )
        block(
            .migrationSchema, survey.start?.dependents ?? [],
            "these objects need one that is not migrated:",
            expected: "no use of an excluded extension or object that the cluster lacks",
            remedy:
                "Drop these objects, stop excluding what they need, or create that in the cluster.")
        block(
            .migrationSchema, survey.start?.superuserFunctions ?? [],
            "these SECURITY DEFINER functions or views would run as a superuser:",
            expected: "an owner that is no superuser",
            remedy:
                "Map their owner to a declared role in migration.roles, or declare an owner for the database."
        )
        for side in survey.start?.smallLockTables ?? [] {
            block(
                .migrationSource, of: side, seen: "its lock table is too small for pg_dump",
                expected: "one lock for each table",
                remedy:
                    "Raise max_locks_per_transaction there, until its product with max_connections"
                    + " exceeds the number of tables.")
        }
        let needed = Double(source.bytes) * 1.5
        for shortage in draft.situation.diskShortages(
            for: draft.topology.members, bytesEach: needed)
        {
            block(
                .migrationSchema, of: shortage.node.rawValue,
                seen: "it has \(shortage.disk.free.rounded) of free disk space",
                expected: "about \(shortage.needed.rounded) for the tables and their indexes",
                remedy: "Free up or add disk space.")
        }
    }

    private func reportOmissions() {
        let block = desired.migration
        let omissions = [
            ("the schemas", block?.excludeSchemas), ("the rows of", block?.excludeTableData),
            ("the extensions", block?.excludeExtensions),
            ("the privileges of", block?.roles.filter { $0.value == Catalog.drop }.keys.sorted()),
            ("the event triggers", source.eventTriggers),
            ("the passwords of the foreign tables", source.foreignTables),
            ("the provider's", survey.start?.providerObjects),
            ("what the provider has granted to", survey.start?.providerMemberships),
            ("the settings", survey.start?.omittedSettings),
            ("on excluded tables, the", survey.start?.attachments),
        ]
        // These lists are complete, because the operator has to act on each name, and no later check repeats them.
        for case (let what, let names?) in omissions where !names.isEmpty {
            advise("not migrated: \(what) \(names.joined(separator: ", "))")
        }
        let mappings = [
            ("not compared", block?.acceptDifferences),
            ("copied for this database", survey.start?.copiedSettings),
            (
                "the database and the schema public get another owner",
                survey.start?.newOwner.map { [$0] }
            ),
            (
                "granted to PUBLIC, and therefore open to the API's role anon",
                survey.start?.newlyPublic
            ),
            (
                "load the excluded rows that these refer to before the cutover",
                survey.start?.outsideReferences
            ),
            (
                "run ALTER DOMAIN … VALIDATE CONSTRAINT, or updating an invalid row stops replication",
                survey.start?.unvalidatedDomains
            ),
            (
                "the API's role anon can use every table that these roles create in the cluster later",
                survey.start?.openDefaults
            ),
            ("a superuser gets the objects of", survey.start?.superuserOwners),
            (
                "only a superuser can update these extensions in the cluster",
                survey.start?.superuserExtensions
            ),
            (
                "TRUNCATE of these tables would stop replication, so use DELETE until you have finished",
                survey.start?.untruncatable
            ),
            (
                "too slow to try without a search_path, so the copy may fail",
                survey.start?.unevaluated
            ),
            ("generated columns are computed again", survey.start?.generatedColumns),
            ("a rollback does not refresh the views of other owners", survey.start?.unownedViews),
        ]
        for case (let what, let names?) in mappings where !names.isEmpty {
            advise("\(what): \(names.joined(separator: ", "))")
        }
        if !source.materializedViews.isEmpty {
            advise(
                "materialized views are not copied, but refreshed after the copy and before the"
                    + " cutover: \(source.materializedViews.shortList)")
        }
        if source.isPatroni {
            advise(
                "Patroni appears to manage the source, and drops replication slots that it does not"
                    + " know. Its configuration needs ignore_slots: [{ type: logical, plugin: pgoutput }]"
            )
        }
        if !source.usesTLS { advise("the connection to the source is not encrypted") }
        if let refused = survey.logins?.refused, !refused.isEmpty {
            advise(
                "the source does not accept the declared password of \(refused.shortList), so the"
                    + " pooler cannot serve that role before the cutover or after a rollback")
        }
    }

    private func reportRollback() {
        guard let obstacle = source.obstacleToFollowing else { return }
        advise("a rollback would lose the writes since the cutover, because \(obstacle)")
    }

    private func advise(_ text: String) { draft.advise(code: .migrationLimits, text) }

    private func block(
        _ code: ProblemCode, of object: String = "source", seen: String, expected: String,
        remedy: String
    ) {
        draft.block(code: code, object, seen: seen, expected: expected, remedy: remedy)
    }

    /// Blocks if there are `names`, which complete the sentence that `seen` begins.
    private func block(
        _ code: ProblemCode, _ names: [String], _ seen: String, of object: String = "source",
        expected: String, remedy: String
    ) {
        guard !names.isEmpty else { return }
        block(
            code, of: object, seen: "\(seen) \(names.shortList)", expected: expected, remedy: remedy
        )
    }
}

extension MigrationSurvey.Source {
    /// Why the source cannot follow the cluster, and the remedy.
    var obstacleToFollowing: String? {
        if canSubscribe {
            if unwritableExtensionTables.isEmpty { return nil }
            return "the source's role cannot write to the extensions' tables"
                + " \(unwritableExtensionTables.shortList). Grant ALL on them to the role of"
                + " migration.sourceAdmin (or migration.source), or list them in migration.excludeTableData"
        }
        return subscriberNeeds.isEmpty
            ? "the source's role cannot create a subscription; see migration.sourceAdmin"
            : "the source's subscription could not write to every table. Use the tables' owner as"
                + " migration.source without sourceAdmin, or run this in the source: "
                + subscriberNeeds.joined(separator: "; ")
    }
}

extension [String] {
    /// Up to twenty names, and how many more there are.
    var shortList: String {
        prefix(20).joined(separator: ", ") + (count > 20 ? " and \(count - 20) more" : "")
    }
}
