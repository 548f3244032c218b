extension Watcher {
    /// What a round goes by.
    package struct Order: Sendable {
        package var policy: Policy
        /// Its digest, as `Author` has it.
        package var manifest: String

        /// `nil`: they could not be read. None counts then, and none is taken for withdrawn.
        package var approvals: [Approval]?
        /// Why no more than repairs can be applied, as a sentence.
        package var handicap: String?
        /// Identifies the commit and all manifests that were read with this one.
        package var revision = ""

        package init(
            _ policy: Policy, manifest: String, approvals: [Approval]?,
            handicap: String? = nil
        ) {
            (self.policy, self.manifest) = (policy, manifest)
            (self.approvals, self.handicap) = (approvals, handicap)
        }
    }

    /// What outlives the process. Without it, something is told again, or asks for another approval.
    struct Notes: Equatable, Sendable, Codable {
        /// The answer that was told last.
        var told: String?
        /// The plan was empty after the apply that began then.
        var settledAt: Int64 = 0
        var grant: Grant?
        /// The manifest's digest, and when that was seen to change; 0: never.
        var manifest: String?
        var editedAt: Int64 = 0
        // Later fields are optional, so that the notes of earlier versions still decode.
        var approvals: ApprovalLedger?
        /// The doubt after a person's apply, until another apply or an approval ends it.
        var doubt: Hearing.Doubt?
        /// Since when every round has found the cluster healthy and as this manifest declares it.
        var calmSince: Int64?
        /// The last of those rounds.
        var calmAt: Int64?

        /// Records what has changed in the repository since the last round.
        mutating func update(from order: Order, for cluster: ClusterName, at now: Int64) {
            let isEdited = ![nil, order.manifest].contains(manifest)
            if isEdited { (editedAt, calmSince) = (now, nil) }
            if isEdited, doubt?.holdsRepairs == false { doubt = nil }
            manifest = order.manifest
            var ledger = approvals ?? ApprovalLedger()
            ledger.update(
                order.approvals?.filter { $0.cluster == cluster }, isEdited: isEdited, at: now)
            approvals = ledger
            if let grant, ledger.isCancelled(grant) { self.grant = nil }
        }
    }
}

/// The approvals of one cluster that a controller has seen. An approval that was withdrawn stays so, even if
/// somebody commits its file, or the edit that it was for, again.
struct ApprovalLedger: Equatable, Sendable, Codable {
    private struct Entry: Equatable, Sendable, Codable {
        var who: String
        var plan: String
        var time: Int64
        /// It has matched a plan of the current manifest.
        var hasMatched = false
        var isCancelled = false

        func stands(for approval: Approval) -> Bool {
            (who, plan, time) == (approval.who, approval.plan, approval.time)
        }
    }

    private var entries: [Entry] = []
    /// The time of the latest signed withdrawal, in seconds since 1970.
    private var withdrawnAt: Int64?

    func isCancelled(_ approval: Approval) -> Bool {
        approval.time <= withdrawnAt ?? .min
            || entries.contains { $0.isCancelled && $0.stands(for: approval) }
    }

    func isCancelled(_ grant: Grant) -> Bool {
        grant.time <= withdrawnAt ?? .min
            || entries.contains { $0.isCancelled && ($0.who, $0.time) == (grant.who, grant.time) }
    }

    /// Cancels the approvals that have left the repository, and after an edit those for the previous manifest.
    mutating func update(_ present: [Approval]?, isEdited: Bool, at now: Int64) {
        for index in entries.indices
        where isEdited && entries[index].hasMatched
            || present?.contains(where: entries[index].stands) == false
        {
            entries[index].isCancelled = true
        }
        for approval in present ?? [] {
            if approval.isWithdrawal {
                // A withdrawal dated in the future must not block approvals after its file is gone.
                withdrawnAt = max(withdrawnAt ?? .min, min(approval.time, now))
            } else if !entries.contains(where: { $0.stands(for: approval) }) {
                entries.append(Entry(who: approval.who, plan: approval.plan, time: approval.time))
            }
        }
        // Kept well beyond their expiry, because clocks jump.
        entries.removeAll { $0.time < now - 4 * Approval.life }
    }

    /// Records that these approvals are for the current plan.
    mutating func match(_ approvals: [Approval]) {
        for index in entries.indices where approvals.contains(where: entries[index].stands) {
            entries[index].hasMatched = true
        }
    }

    /// Records that the approved plan was applied completely.
    mutating func useUp(_ grant: Grant) {
        for index in entries.indices
        where entries[index].hasMatched && entries[index].time <= grant.time {
            entries[index].isCancelled = true
        }
    }
}
