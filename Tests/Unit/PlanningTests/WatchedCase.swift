import TestCluster

@testable import Core

/// A cluster in front of a controller, with what the controller knows of it.
struct WatchedCase {
    /// A Monday.
    static let now: Int64 = 1_799_020_800

    var desired: Desired
    var observed: Observed
    var secrets: Secrets
    var approvals: [Approval] = []
    var applies: [ApplyHistory.Entry] = []
    var notes = Watcher.Notes(editedAt: now - 9000)
    var handicap: String?
    var hold: String?
    var manifest = "m"

    /// A change that recreates every member is pending.
    static func update() throws -> Self {
        let world = try converged()
        var desired = world.desired
        desired.postgres.environment["TZ"] = "UTC"
        return Self(desired: desired, observed: world.observed, secrets: world.secrets)
    }

    func look(_ goal: Goal = .manifest, _ options: PlanOptions = PlanOptions()) throws -> Look {
        try Look(
            desired, secrets, observed, for: goal, options: options,
            key: ContentKey(desired.name, secrets, cost: 2))
    }

    func ruling(_ policy: Policy, isOpen: Bool = true) throws -> Ruling {
        let order = Watcher.Order(
            policy, manifest: manifest, approvals: approvals,
            handicap: handicap)
        return Hearing(
            look: try look(), order: order, notes: notes, applies: applies, now: Self.now,
            isOpen: isOpen, local: { $0 }, hold: hold
        ) { try? look($0, $1) }.ruling
    }

    mutating func approve(ago: Int64 = 60) throws {
        approvals = [
            Approval(
                who: "ada", cluster: desired.name, plan: try look().seal(manifest: manifest),
                time: Self.now - ago)
        ]
    }

    mutating func record(
        _ outcome: String, actor: Initiator?, manifest: String = "m", steps: [String] = [],
        ago: Int64 = 30
    ) throws {
        var author = Author(apply: "\(applies.count)", who: "ada@laptop", process: 1)
        (author.actor, author.manifestDigest) = (actor, manifest)
        let look = try look()
        var record = ApplyRecord(
            author: author, cluster: "crm",
            plan: ReviewedPlan(look.plan, in: look.topology).identity, stepCount: 1,
            startedAt: Moments.text(of: Self.now - ago))
        record.ending = ApplyRecord.Ending(.nothingToDo, at: "")
        record.ending?.outcome = outcome
        record.ending?.steps = steps.map { ApplyRecord.Step(id: $0, outcome: "succeeded") }
        applies.insert(ApplyHistory.Entry(record: record), at: 0)
    }
}

extension Policy {
    init(terms: String) throws {
        try self.init(
            Array("apiVersion: matriarch/v1\nkind: Policy\n\(terms)".utf8), file: "policy.yaml")
    }
}
