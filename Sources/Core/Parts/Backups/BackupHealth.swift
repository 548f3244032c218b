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
            return "the WAL does not go to the store, as \(obstacle)"
        }
        // A file is sent when it is full or this old, and that takes a while.
        guard let since = state.waitingSince, now - since > backups.maxLoss.wholeSeconds + 60 else {
            return nil
        }
        return "the WAL of the last \(age(since)) has not reached the store"
            + (state.archiveProblem ?? state.storeProblem).orNothing
    }

    var storeTrouble: String? {
        state.storeProblem.map { "the store of the backups could not be asked: \($0)" }
    }

    /// Why nobody knows what the store has.
    var silence: String? {
        storeTrouble
            ?? (state.isBeingAsked ? "the store has not answered yet; look again in a minute" : nil)
    }

    var copyTrouble: String? {
        guard state.isKnown else { return nil }
        if state.isIncomplete, let began = state.copyBegan {
            return now - began > MakeBackup.limit.wholeSeconds
                ? "the backup that was begun \(age(began)) ago has not ended" : nil
        }
        guard let newest = state.newest else {
            return "there is no backup of this data" + state.copyProblem.orNothing
        }
        if let gap = state.gap {
            return "the store lacks a part of the WAL since \(Moments.text(of: gap)), which only a"
                + " new backup mends"
        }
        guard now - newest.ended > backups.longestGap + 3 * 3600 else {
            return state.copyProblem.map { "the last backup was not made: \($0)" }
        }
        return "the newest backup is \(age(newest.ended)) old" + state.copyProblem.orNothing
    }

    /// What the cluster lacks is on its way.
    var copyUnderWay: String? {
        guard state.isIncomplete, copyTrouble == nil else { return nil }
        return state.copyBegan.map {
            "a backup has been under way for \(age($0)); once it is in the store, one can come back to the"
                + " present state"
        }
    }

    /// `nil`: one was restored not long ago, and was good.
    var proofTrouble: String? {
        guard let proof = state.proof else {
            guard state.newest != nil else { return nil }
            return state.current?.isRestored == true
                ? "no backup made since the last restore in place was tested yet"
                : "no backup was ever restored to see whether it can be"
        }
        if let failure = proof.failure { return "the last proof by a restore failed: \(failure)" }
        return now - proof.began > backups.verify.wholeSeconds
            ? "the last proof by a restore is \(age(proof.began)) old" : nil
    }

    /// `restored 2 days ago in 4m10s; 12 s of data would have been lost`
    var proof: String? { state.proof.map { $0.text(when: " \(age($0.began)) ago") } }

    /// `made 3 hours ago, 12 GiB; one can go back 14 days`
    var copy: String? {
        guard let newest = state.newest else { return nil }
        let start = state.current?.start.flatMap { now - $0 < 3600 ? nil : age($0) }
        return "made \(age(newest.ended)) ago" + (newest.size.map { ", \($0.rounded)" } ?? "")
            + (start.map { "; one can go back \($0)" } ?? "")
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
        [copy ?? silence ?? copyTrouble ?? copyUnderWay, proof ?? proofTrouble].compactMap(\.self)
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
    fileprivate var orNothing: String { map { ": \($0)" } ?? "" }
}

extension Backups {
    /// Between two copies by its schedule, in seconds: as long as its fields allow.
    fileprivate var longestGap: Int64 {
        let fields = schedule.split(separator: " ")
        guard fields.count == 5 else { return 86_400 }
        if fields[3] != "*" { return 366 * 86_400 }
        if fields[2] != "*" { return 31 * 86_400 }
        return (fields[4] == "*" ? 1 : 7) * 86_400
    }

    package func tell(_ concerns: Concerns) {
        let (observed, object) = (concerns.observed, Concern.Object.other("backups"))
        guard let health = BackupHealth(concerns.situation.desired, observed) else {
            if let reason = observed.whyBackupsAreUnknown { concerns.tell(unseen: object, reason) }
            return
        }
        func tell(_ trouble: String?, _ remedy: String) {
            guard let trouble else { return }
            concerns.tell(.backup, .critical, of: object, "", quote: trouble, remedy: remedy)
        }
        tell(health.archiveTrouble ?? health.storeTrouble, Self.lookAtStore)
        if !concerns.draft.steps.contains(where: { $0.action.task is MakeBackup }) {
            tell(health.copyTrouble, "matriarch backup now")
        }
    }

    private static let lookAtStore = "see whether the store takes files: matriarch backup list"

    static func tell(_ draft: Draft) {
        let situation = draft.situation
        guard let health = BackupHealth(situation.desired, situation.observed) else { return }
        if let news = health.copyUnderWay { draft.advise(news) }
        if let warning = health.state.copyWarning { draft.advise(warning) }
        if let trouble = health.proofTrouble {
            let end = trouble.hasSuffix(".") ? "" : "."
            draft.advise("\(trouble)\(end) Try one: matriarch backup verify")
        }
    }

    package func promises(_ look: Look) -> [Promise] {
        let names = [
            "the WAL reaches the store within \(maxLoss.text)", "there is a fresh backup",
            "a backup was restored, and was good",
        ]
        guard let health = BackupHealth(look.topology.desired, look.observed) else {
            return names.map { Promise($0, .unknown, "the leader could not be asked") }
        }
        let isKnown = health.state.isKnown
        return [
            Promise(
                names[0], health.archiveTrouble == nil ? .holds : .broken,
                health.archiveTrouble ?? "none waits longer",
                remedy: Self.lookAtStore),
            Promise(
                names[1],
                !isKnown || health.copyUnderWay != nil
                    ? .unknown : health.copyTrouble == nil ? .holds : .broken,
                health.silence ?? health.copyTrouble ?? health.copyUnderWay ?? health.copy ?? "",
                remedy: "matriarch backup now"),
            Promise(
                names[2],
                !isKnown
                    ? .unknown
                    : health.proof == nil || health.proofTrouble != nil ? .broken : .holds,
                health.silence ?? health.proofTrouble ?? health.proof ?? "there is none yet",
                remedy: "matriarch backup verify"),
        ]
    }
}
