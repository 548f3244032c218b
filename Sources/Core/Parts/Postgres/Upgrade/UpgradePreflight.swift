/// Names everything that blocks a major upgrade or is lost by it, and estimates how long clients wait.
struct UpgradePreflight {
    let draft: Draft
    let upgrade: UpgradeRecord

    /// The pooler holds clients for 45 seconds at most, and a forecast can be off by a factor of 1.5.
    static let longestPause = 30.0
    /// The speed that the estimate of a clone assumes, in bytes per second.
    private static let cloneRate: Int64 = 50 << 20

    private var situation: Situation { draft.situation }
    private var cluster: ClusterName { situation.desired.name }

    /// Adds the blockers and notes.
    /// - Returns: why the cutover is an outage; `nil` if clients only wait.
    func run() -> String? {
        refuseNewMembers()
        refuseSpiloArchive()
        guard let survey = situation.observed.upgrade?.survey?.value else {
            reportMissingSurvey()
            return whyOutage(pause: 0)
        }
        refuse(survey)
        refuseWithoutDiskSpace(survey)
        reportLosses(survey)
        let pause = reportPause(survey)
        reportCopies(survey)
        return whyOutage(pause: pause)
    }

    private func reportMissingSurvey() {
        guard let reason = situation.observed.upgrade?.survey?.reason else {
            draft.require(
                Reading<UpgradeSurvey>.notObserved(
                    "only a plan against the live servers reads them"),
                toCompare: "the databases to upgrade")
            return draft.advise(
                code: .upgradeNotChecked,
                "the upgrade's blockers and write pause are not known yet. After the review, measure"
                    + " the pause with matriarch upgrade --rehearse")
        }
        draft.block(
            code: .upgradeNotChecked, cluster,
            seen: "the leader's catalog could not be read: \(reason)",
            expected: "a response that shows whether the data can be upgraded",
            remedy: "Check the leader with matriarch status, then try again.")
    }

    /// A new container clones with the programs of the declared version, which cannot read the old version's data.
    private func refuseNewMembers() {
        for member in situation.topology.members
        where draft.new.contains(member.name) && !situation.hasData(member) {
            draft.block(
                code: .upgradeBlocked, member.name, seen: "this member does not exist yet",
                expected: "no new members in the same plan as a major upgrade",
                remedy:
                    "Add the member with postgres.version: \(upgrade.from) first, or after the upgrade."
            )
        }
    }

    /// The replicas would clone the old version's backup from that archive.
    private func refuseSpiloArchive() {
        guard let variable = situation.desired.spiloArchive else { return }
        draft.block(
            code: .upgradeBlocked, cluster, seen: "Spilo archives WAL by itself (\(variable))",
            expected: "no such archive, because both versions would use the same location",
            remedy:
                "Replace Spilo's backup variables with a backups block first (docs/operate/backups.md)."
        )
    }

    private func refuse(_ survey: UpgradeSurvey) {
        if !survey.tablespaces.isEmpty {
            draft.block(
                code: .upgradeBlocked, cluster,
                seen: "the cluster has the tablespaces \(Self.list(survey.tablespaces))",
                expected:
                    "no tablespaces, because the replicas could not keep their old data there",
                remedy:
                    "Move their contents to pg_default and drop the tablespaces, then try again.")
        }
        if survey.preparedTransactions > 0 {
            draft.block(
                code: .upgradeBlocked, cluster,
                seen:
                    "the leader has \(plural(survey.preparedTransactions, "prepared transaction"))",
                expected: "none, because pg_upgrade refuses them",
                remedy: "Commit or roll back the transactions in pg_prepared_xacts, then try again."
            )
        }
        guard !draft.changesPostgresImage, !survey.availableExtensions.isEmpty else {
            return draft.advise(
                code: .upgradeExtensions,
                "the image must include these extensions for PostgreSQL \(upgrade.to), which apply"
                    + " checks before it changes a member: \(Self.list(survey.extensions, limit: 40))"
            )
        }
        for name in survey.extensions where !survey.availableExtensions.contains(name) {
            let users = survey.databases.filter { $0.extensions.contains(name) }.map(\.name)
            draft.block(
                code: .upgradeExtensions, cluster,
                seen: "the extension \(name) is installed in \(Self.list(users))",
                expected: "an image that includes \(name) for PostgreSQL \(upgrade.to)",
                remedy: "Drop the extension, or add it to the image (see examples/image).")
        }
    }

    /// Any member may be a replica by then, which keeps its old data beside the clone. The leader needs space for a second catalog, its dump and its WAL.
    private func refuseWithoutDiskSpace(_ survey: UpgradeSurvey) {
        let members = situation.topology.members
        let largest = survey.databases.map(\.catalogBytes).max() ?? 0
        let catalogs = Double(largest) * Double(survey.databases.count) * 3
        let each = max(members.count > 1 ? Double(survey.bytes) : 0, catalogs) + Double(256 << 20)
        for shortage in situation.diskShortages(for: members, bytesEach: each) {
            draft.block(
                code: .upgradeDiskSpace, shortage.node,
                seen: "only \(shortage.disk.free.rounded) is free \(shortage.disk.place)",
                expected:
                    "\(shortage.needed.rounded) for the upgraded data, in addition to the current data",
                remedy: "Free up disk space on \(shortage.node), then try again.")
        }
    }

    private func reportLosses(_ survey: UpgradeSurvey) {
        func report(_ text: String) { draft.advise(code: .upgradeSideEffects, text) }
        if !survey.logicalSlots.isEmpty {
            let slots = Self.list(survey.logicalSlots)
            report(
                upgrade.from < 17
                    ? "the upgrade loses the logical replication slots \(slots). Their consumers must"
                        + " read all changes before the upgrade, and need new slots afterwards"
                    : "the logical replication slots \(slots) are kept only if their consumers have"
                        + " read all changes when the leader stops. Otherwise the upgrade is rolled back"
            )
        }
        if !survey.subscriptions.isEmpty, upgrade.from < 17 {
            report(
                "the upgrade disables the subscriptions \(Self.list(survey.subscriptions)) and loses"
                    + " their position. Enable and refresh them afterwards")
        }
        if !survey.md5Roles.isEmpty {
            report(
                "the roles \(Self.list(survey.md5Roles)) have MD5 passwords. They keep working, but"
                    + " are deprecated from PostgreSQL 18 on. Set them again to store them as SCRAM"
            )
        }
        if !survey.hasChecksums {
            report("data checksums are disabled, and stay disabled after the upgrade")
        }
        let others = survey.databases.filter { !$0.usesLibcCollation }.map(\.name)
        if !others.isEmpty, upgrade.from < 18, upgrade.to >= 18 {
            report(
                "from PostgreSQL 18 on, full-text search and pg_trgm use the collation provider of"
                    + " the database. Rebuild those indexes in \(Self.list(others)) after the upgrade"
            )
        }
        if situation.desired.components[Backups.self] == nil {
            report(
                "the manifest has no backups block, so no backup is created before or after the upgrade"
            )
        }
        if survey.isArchiving, situation.desired.components[Backups.self] == nil {
            report(
                "the upgraded cluster starts again at timeline 1. Give your own archive_command a new"
                    + " location, and create a backup right before and right after the upgrade")
        }
    }

    /// - Returns: the expected pause in seconds. A recent rehearsal takes precedence over the estimate.
    private func reportPause(_ survey: UpgradeSurvey) -> Double {
        if let rehearsal = Rehearsal.recent(to: upgrade.to, in: situation) {
            let date = Moments.text(of: rehearsal.finishedAt)
            draft.advise(
                code: .upgradeDuration,
                "writes are expected to wait for about \(Self.text(rehearsal.forecast)), according to"
                    + " the rehearsal at \(date)"
                    + (rehearsal.problems.isEmpty
                        ? "" : ", which found \(plural(rehearsal.problems.count, "problem"))"))
            return rehearsal.forecast
        }
        draft.advise(
            code: .upgradeDuration,
            "writes are expected to wait for about \(Self.text(survey.estimatedPause)), estimated from"
                + " the number of objects in the catalog")
        draft.advise(
            code: .upgradeNotRehearsed,
            "this upgrade was not rehearsed in the last \(Rehearsal.validDays) days. To test it on a"
                + " copy and measure the pause, run matriarch upgrade --rehearse")
        return survey.estimatedPause
    }

    private func reportCopies(_ survey: UpgradeSurvey) {
        guard situation.topology.members.count > 1 else {
            return draft.advise(
                code: .upgradeSideEffects,
                "the cluster has no replica that could keep the old data, so only a backup can undo"
                    + " the upgrade once the new version has accepted writes")
        }
        let seconds = Double(15 + survey.bytes / Self.cloneRate)
        draft.advise(
            code: .upgradeDuration,
            "after the upgrade, the leader has the only copy of the data and failover is not possible"
                + " for about \(Self.text(seconds)), until the first replica has cloned"
                + " \(ByteCount(survey.bytes).rounded) (assuming 50 MiB/s)")
    }

    private func whyOutage(pause: Double) -> String? {
        guard let pooler = situation.desired.pooler else {
            return "without a pooler, clients are disconnected and refused during the upgrade"
        }
        guard !pooler.isInSessionMode, draft.topologyAfterSteps.holdingPoolers == pooler.nodes
        else {
            return "in session mode, the pooler cannot hold clients during the upgrade"
        }
        if StrictMode.setting(in: draft.costs.strictMode.configuration) == StrictMode.standbyNames {
            return "synchronous_standby_names blocks writes until a replica has been cloned"
        }
        return pause > min(Self.longestPause, pooler.longestWait)
            ? "the upgrade may take longer than the pooler can hold clients" : nil
    }

    private static func text(_ seconds: Double) -> String {
        seconds < 120 ? "\(Int(seconds.rounded(.up))) s" : plural(Int64(seconds / 60), "minute")
    }

    private static func list(_ names: [String], limit: Int = 8) -> String {
        names.prefix(limit).joined(separator: ", ")
            + (names.count > limit ? " and \(names.count - limit) more" : "")
    }
}
