/// Refuses a migration into a database with another collation, in which queries sort and compare text differently.
struct MigrationLocale {
    let draft: Draft
    let survey: MigrationSurvey

    /// The entry of `migration.acceptDifferences` that allows it.
    private static let difference = "COLLATION OF THE DATABASE"

    func check() {
        let desired = draft.situation.desired
        guard let source = survey.source.map({ Self.collation(in: $0.locale) }),
            let database = desired.migratedDatabase,
            desired.migration?.acceptDifferences.contains(Self.difference) != true
        else { return }
        let isNew = survey.cluster.lacksDatabase
        let declared = isNew ? desired.postgres.catalog.databases[database]?.locale : nil
        let cluster = declared ?? Self.collation(in: survey.cluster.locale)
        guard Self.normalized(source) != Self.normalized(cluster) else { return }
        let fix =
            isNew
            ? "Set postgres.databases.\(database).locale to \(source)"
            : "Declare a new database with the locale \(source), and name it in migration.database"
        // A manifest cannot declare another locale provider than libc.
        let isDeclarable = TextRule.locale.isMet(by: source)
        draft.block(
            code: .migrationSchema, "cluster",
            seen:
                "the database \(database) \(isNew ? "would have" : "has") the collation \(cluster)",
            expected: "the source's collation, \(source), so that text sorts as before",
            remedy: (isDeclarable ? "\(fix). To accept the difference" : "To accept that")
                + ", list \(Self.difference) in migration.acceptDifferences.")
    }

    /// The survey names the encoding first. Replication converts between encodings.
    private static func collation(in locale: String) -> String {
        locale.split(separator: ", ").dropFirst().joined(separator: ", ")
    }

    private static func normalized(_ collation: String) -> String {
        collation == "POSIX" ? "c" : Draft.normalized(locale: collation)
    }
}
