/// What backups are worth at this moment, by what the store and the leader say.
struct BackupHealth: Sendable {
    let backups: Backups
    let state: BackupState
    /// By the clock of the leader's server.
    let now: Int64

    init?(_ desired: Desired, _ observed: Observed) {
        guard let backups = desired.components[Backups.self], let state = observed.backups,
            let now = state.clock
        else { return nil }
        (self.backups, self.state, self.now) = (backups, state, now)
    }

    /// What is written now would be lost with the servers.
    var archiveTrouble: String? {
        if let obstacle = state.archiveObstacle {
            return "WAL is not being archived to object storage, because \(obstacle)"
        }
        // A file is sent when it is full or this old, and that takes a while.
        guard let since = state.waitingSince, now - since > backups.maxLoss.wholeSeconds + 60 else {
            return nil
        }
        return "WAL has been waiting to be archived for \(age(since))"
            + (state.archiveProblem ?? state.storeProblem).asProgramReport
    }

    var storeTrouble: String? {
        state.storeProblem.map(Self.storageFailure)
    }

    /// Introduces the backup program's explanation of why it could not list the backups.
    static func storageFailure(_ problem: String) -> String {
        "the backups in object storage could not be listed" + Optional(problem).asProgramReport
    }

    /// Why nobody knows what the store has.
    var silence: String? {
        storeTrouble
            ?? (state.isBeingAsked
                ? "the object storage has not responded yet; check again in a minute" : nil)
    }

    var copyTrouble: String? {
        guard state.isKnown else { return nil }
        if state.isIncomplete, let began = state.copyBegan {
            return now - began > MakeBackup.limit.wholeSeconds
                ? "the backup that started \(age(began)) ago has not finished" : nil
        }
        if state.isContested {
            return
                "object storage has a newer timeline than the leader's, so a restore would return"
                + " abandoned data" + state.copyProblem.asProgramReport
        }
        guard let newest = state.newest else {
            return "there is no backup of the current data" + state.copyProblem.asProgramReport
        }
        if let gap = state.gap {
            return "the WAL archive has a gap after \(Moments.text(of: gap)), so a new backup is"
                + " needed to restore to any later time"
        }
        guard now - newest.ended > backups.overdueAge else {
            return state.copyProblem.map { "the last backup failed" + Optional($0).asProgramReport }
        }
        return "the latest backup is \(age(newest.ended)) old" + state.copyProblem.asProgramReport
    }

    /// The code for `archiveTrouble`.
    fileprivate var archiveCode: ProblemCode {
        state.archiveObstacle == nil ? .backupArchivingDelayed : .backupArchivingDisabled
    }

    /// The code for `copyTrouble`.
    fileprivate var copyCode: ProblemCode {
        if state.isIncomplete, state.copyBegan != nil { return .backupStalled }
        if state.isContested { return .backupTimelineConflict }
        return state.newest != nil && state.gap != nil ? .backupWALGap : .backupMissing
    }

    /// What the cluster lacks is on its way.
    var copyUnderWay: String? {
        guard state.isIncomplete, copyTrouble == nil else { return nil }
        return state.copyBegan.map {
            "a backup has been running for \(age($0)); the current data cannot be restored"
                + " until it finishes"
        }
    }

    /// `nil`: one was restored not long ago, and was good.
    var proofTrouble: String? {
        guard let proof = state.proof else {
            guard state.newest != nil else { return nil }
            return state.current?.isRestored == true
                ? "no backup created since the last in-place restore has been tested yet"
                : "no restore test has been run yet"
        }
        if let failure = proof.failure {
            return "the last restore test failed" + Optional(failure).asProgramReport
        }
        return now - proof.began > backups.verify.wholeSeconds
            ? "the last restore test was \(age(proof.began)) ago" : nil
    }

    /// Whether the newest backup has failed its test. Damaged data counts until a later test passes, because newer
    /// backups of the same member have the same damage.
    var hasFailedTest: Bool {
        guard let proof = state.proof, proof.failure != nil, !proof.isInconclusive else {
            return false
        }
        return proof.foundDamage || state.newest.map { $0.ended <= proof.began } ?? false
    }

    /// `passed 2 days ago in 4m10s; a restore would have lacked the last 12 s`
    var proof: String? { state.proof.map { $0.text(when: " \(age($0.began)) ago") } }

    /// `created 3 hours ago, 12 GiB; point-in-time recovery reaches back 14 days`
    var copy: String? {
        guard let newest = state.newest else { return nil }
        let start = state.current?.start.flatMap { now - $0 < 3600 ? nil : age($0) }
        return "created \(age(newest.ended)) ago" + (newest.size.map { ", \($0.rounded)" } ?? "")
            + (start.map { "; point-in-time recovery reaches back \($0)" } ?? "")
    }

    private func age(_ moment: Int64) -> String { Duration.seconds(seconds(since: moment)).inWords }
    private func seconds(since moment: Int64) -> Int64 { max(0, now - moment) }
}

extension Look {
    /// A day before `verify` would miss a proof, so that a daily window is in time. After one that failed, another
    /// backup has to come first.
    var needsProof: Bool {
        guard let health = BackupHealth(topology.desired, observed),
            let newest = health.state.newest,
            !health.state.isIncomplete
        else { return false }
        guard let proof = health.state.proof else { return true }
        let life = health.backups.verify.wholeSeconds
        return proof.failure == nil
            ? health.now - proof.began > life - min(86_400, life / 2) : newest.ended > proof.began
    }
}

// MARK: - For status

extension BackupHealth {
    /// In seconds, as all of these; `nil`: there is none.
    var copyAge: Int64? { state.newest.map { seconds(since: $0.ended) } }
    var logWaits: Int64 { state.waitingSince.map(seconds) ?? 0 }
    var proofAge: Int64? { state.proof.map { seconds(since: $0.began) } }
    var isProven: Bool? { state.proof.map { $0.failure == nil } }

    /// Each is a line.
    var facts: [String] {
        [
            copy ?? silence ?? copyTrouble ?? copyUnderWay,
            proof.map { "restore test " + $0 } ?? proofTrouble,
        ].compactMap(\.self)
    }

    var json: JSONValue {
        .fields([
            "newest_age_seconds": copyAge.map { .int($0) },
            "newest_bytes": state.newest?.size.map { .int($0.bytes) },
            "log_waits_seconds": .int(logWaits),
            "store_problem": state.storeProblem.map { .string($0) },
            "proof": state.proof.map { proof in
                .fields([
                    "age_seconds": .int(seconds(since: proof.began)),
                    "is_good": .bool(proof.failure == nil),
                    "took_seconds": proof.failure == nil ? .int(proof.seconds) : nil,
                    "loss_seconds": proof.loss.map { .int($0) },
                    "problem": proof.failure.map { .string($0) },
                ])
            },
        ])
    }
}

extension String? {
    /// A clause that attributes this message to the backup program, whose wording is fixed; empty for `nil`.
    fileprivate var asProgramReport: String { map { "; the backup program reports: \($0)" } ?? "" }
}

extension Backups {
    /// The longest interval between two scheduled backups.
    var longestGap: Duration { CronSchedule(schedule)?.longestGap ?? .days(1) }

    /// The age in seconds at which the latest backup is overdue. Backups that take longer than the schedule's
    /// interval are not late, so a frequent schedule counts as daily.
    fileprivate var overdueAge: Int64 { max(longestGap, .days(1)).wholeSeconds + 3 * 3600 }

    package func tell(_ concerns: Concerns) {
        let (observed, object) = (concerns.observed, Concern.Object.other("backups"))
        guard let health = BackupHealth(concerns.situation.desired, observed) else {
            if let reason = observed.whyBackupsAreUnknown { concerns.tell(unseen: object, reason) }
            return
        }
        func tell(code: ProblemCode, _ trouble: String?, _ remedy: String) {
            guard let trouble else { return }
            concerns.tell(
                code: code, .backup, .critical, of: object, "", quote: trouble, remedy: remedy)
        }
        tell(
            code: health.archiveTrouble == nil ? .backupStorageUnavailable : health.archiveCode,
            health.archiveTrouble ?? health.storeTrouble, Self.lookAtStore)
        // A new cluster lacks a backup only until its plan has run. These states mislead whoever relies on the bucket.
        let state = health.state
        let isMisleading =
            state.isContested || state.newest == nil && state.current?.abandoned.isEmpty == false
        if isMisleading || !concerns.draft.steps.contains(where: { $0.action.task is MakeBackup }) {
            tell(code: health.copyCode, health.copyTrouble, "matriarch backup create")
        }
        if health.hasFailedTest {
            tell(
                code: .restoreTestFailed, health.proofTrouble,
                (health.state.proof?.foundDamage == true
                    ? "find the damaged member with matriarch verify --checksums MEMBER, repair it"
                    : "fix the cause")
                    + ", and then run matriarch backup create and matriarch backup verify")
        }
    }

    private static let lookAtStore =
        "check that the object storage is accessible: matriarch backup list"

    static func tell(_ draft: Draft) {
        let situation = draft.situation
        guard let health = BackupHealth(situation.desired, situation.observed) else { return }
        if let news = health.copyUnderWay { draft.advise(code: .backupPending, news) }
        if let warning = health.state.copyWarning {
            draft.advise(
                code: .backupCleanupFailed,
                "the last backup succeeded with a warning" + Optional(warning).asProgramReport)
        }
        if let trouble = health.proofTrouble, !health.hasFailedTest {
            let end = trouble.hasSuffix(".") ? "" : "."
            draft.advise(
                code: health.state.proof?.failure == nil ? .restoreTestDue : .restoreTestFailed,
                "\(trouble)\(end) To run a restore test: matriarch backup verify")
        }
    }

    package func promises(_ look: Look) -> [Promise] {
        guard !look.observed.isStandby else { return [] }
        let checks: [(code: ProblemCode, name: String)] = [
            (.checkBackupArchiving, "WAL is archived to object storage within \(maxLoss.text)"),
            (.checkBackupRecent, "there is a recent backup"),
            (.checkRestoreTest, "a recent restore test passed"),
        ]
        guard let health = BackupHealth(look.topology.desired, look.observed) else {
            return checks.map {
                Promise(code: $0.code, $0.name, .unknown, "the leader could not be queried")
            }
        }
        let isKnown = health.state.isKnown
        return [
            Promise(
                code: checks[0].code, checks[0].name,
                health.archiveTrouble == nil ? .holds : .broken,
                health.archiveTrouble ?? "no WAL file is overdue",
                remedy: Self.lookAtStore),
            Promise(
                code: checks[1].code, checks[1].name,
                !isKnown || health.copyUnderWay != nil
                    ? .unknown : health.copyTrouble == nil ? .holds : .broken,
                health.silence ?? health.copyTrouble ?? health.copyUnderWay ?? health.copy ?? "",
                remedy: "matriarch backup create"),
            Promise(
                code: checks[2].code, checks[2].name,
                !isKnown
                    ? .unknown
                    : health.proof == nil || health.proofTrouble != nil ? .broken : .holds,
                health.silence ?? health.proofTrouble ?? health.proof
                    ?? "there is no backup to test yet",
                remedy: "matriarch backup verify"),
        ]
    }
}
