/// Commits that return before a replica has them, and that a crash of the leader can therefore lose.
extension ClusterHealth {
    /// Whether the replication mode, the manifest or a setting made in SQL allows such commits.
    func hasUnconfirmedCommits(in desired: Desired) -> Bool {
        // A leader with a full disk may answer no query, so the declared value counts too.
        let name = "synchronous_commit"
        let declared = SettingOverride(
            name: name, value: desired.postgres.parameter(name)?.plainText)
        return Rules.synchronousStandbys(observed.configuration?.value) == 0
            || declared.defeatsSynchronousCommit
            || unconfirmedCommits(in: desired) != nil
            || !desired.postgres.catalog.asynchronousOwners.isEmpty
    }

    /// Why commits return before a standby has them, although the manifest does not exempt their role or database.
    func unconfirmedCommits(in desired: Desired) -> String? {
        let activity = leading?.activity
        let exempt = desired.postgres.catalog.asynchronousOwners
        let override = activity?.overrides?.first {
            $0.defeatsSynchronousCommit && $0.affectsDeclaredRole(of: desired)
                && !($0.isDeclared(in: desired) && exempt.contains($0.role ?? $0.database ?? ""))
        }
        return override?.text
            ?? (activity?.waitsForStandby == false
                ? "synchronous_commit does not wait for a standby" : nil)
    }
}
