/// The conditions under which a migration cannot continue.
extension MigrationStage {
    /// The migration that is in progress. Blocks the plan if there is none.
    func running() -> (MigrationSurvey.State, MigrationSurvey.Replication)? {
        if let state = survey.state, let replication = survey.replication {
            return (state, replication)
        }
        block(
            survey.state?.isFinishing != true
                ? "none is in progress" : "its removal was interrupted",
            expected: "a migration in progress",
            remedy: survey.state?.isFinishing != true
                ? "To begin one, run matriarch migrate start. A finished migration cannot be rolled back."
                : "Run matriarch migrate finish.")
        return nil
    }

    /// Patroni has to leave the rollback's slot alone, and every pooler has to follow the route.
    func refuseUnapplied() {
        let ignored = situation.observed.configuration?.value?["ignore_slots"]?.array ?? []
        let poolers = (situation.desired.pooler?.nodes ?? []).compactMap { situation.node($0) }
        guard
            !ignored.contains(Migration.rollbackSlot) || survey.cluster.lacksDatabase
                || poolers.contains(where: { $0.files[PoolerRoute.path] == nil })
        else { return }
        block(
            survey.cluster.lacksDatabase
                ? "the database does not exist yet, so the schema was not checked"
                : "the migration block has not been applied",
            expected: "a cluster that is prepared for it",
            remedy: "Run matriarch apply first.")
    }

    func refuseSchemaChanges(_ replication: MigrationSurvey.Replication) {
        for change in replication.schemaChanges.prefix(20) {
            draft.block(
                code: .migrationSchemaChanged, "migration", seen: change,
                expected: "the same tables and columns on both sides",
                remedy: "Make the same change on the other side, because replication skips DDL.")
        }
    }

    func refuseDifferences(_ differences: [String]) {
        for difference in differences.prefix(20) {
            draft.block(
                code: .migrationSchemaChanged, "migration", seen: difference,
                expected: "the same definitions, privileges, roles and settings on both sides",
                remedy:
                    "Make the same change in the cluster, or list the name in migration.acceptDifferences."
            )
        }
    }

    func refuseLostSlot(_ replication: MigrationSurvey.Replication) {
        guard replication.slot == nil else { return }
        block(
            "the replication slot does not exist, so changes are missing",
            expected: "a slot that has kept every change",
            remedy: "Run matriarch migrate finish. Before a cutover, then start again.")
    }

    func refuseIncompleteCopy(
        _ state: MigrationSurvey.State, _ replication: MigrationSurvey.Replication
    ) {
        guard state.isFollowing != true || replication.copying > 0 else { return }
        block(
            "the initial copy is not complete", expected: "a complete copy",
            remedy: "Run matriarch migrate start, which resumes and waits for it.")
    }

    func refuseUnproven(_ state: MigrationSurvey.State) {
        guard !survey.isProven else { return }
        draft.block(
            code: .migrationUnproven, "migration", seen: survey.proofText,
            expected: "a passing proof", remedy: "Run matriarch migrate verify.")
    }

    func block(_ seen: String, expected: String, remedy: String) {
        draft.block(
            code: .migrationStage, "migration", seen: seen, expected: expected, remedy: remedy)
    }
}
