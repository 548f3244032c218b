/// What `watch` knows of one cluster, as it is shown. It keeps texts and no look: there may be hundreds.
package struct WatchSight: Sendable {
    package let cluster: ClusterName
    var state = Ruling.State.unknown
    var sentence = ""
    var headline: String
    var level: Concern.Level?
    /// The controller that is elected in place of this one.
    var other: String?
    var lookedAt: Int64?
    /// As `status` has them.
    var members: [[String]] = []
    var causes: [String] = []
    var hasProblemCodes = false
    /// The codes and objects of the concerns and blockers, by the webhook's field names.
    private var problems: [String: [JSONValue]] = [:]
    var facts: [[String]] = []
    var samples: [String] = []
    /// As HTML.
    var plan = ""
    var history = ""
    var progress: [String] = []
    /// By how they ended.
    var applies: [String: Int] = [:]
    /// Nobody can write.
    private(set) var isDown = false
    private var seal: String?
    /// Without figures, which always move.
    private var concerns: [String] = []

    init(_ cluster: ClusterName) {
        self.cluster = cluster
        headline = "\(cluster) has not been checked yet."
    }

    mutating func show(
        _ look: Look, _ ruling: Ruling, manifest: String, other: String?, at now: Int64
    ) {
        let status = ClusterStatus(look)
        (state, sentence, self.other, lookedAt) = (ruling.state, ruling.sentence, other, now)
        (headline, level, isDown) = (
            status.headline, status.verdict.level, look.plan.health == .down
        )
        (members, samples) = (status.rows, status.samples)
        causes = status.verdict.causes.dropFirst().map { $0.code.labeling($0.text) }
        hasProblemCodes = status.hasProblemCodes
        problems = [
            "concerns": status.verdict.causes.map { Self.problem($0.code, "\($0.object)") },
            "blockers": look.plan.blockers.map { Self.problem($0.code, $0.object) },
        ]
        facts = status.facts.map { [$0.0, $0.1] }
        concerns = Set(status.verdict.causes.map { "\($0.kind.rawValue) \($0.object) \($0.level)" })
            .sorted()
        seal = look.plan.steps.isEmpty ? nil : look.seal(manifest: manifest)
        plan = PlanHTML.section(PlanReport(look.plan, in: look.topology, observed: look.observed))
    }

    mutating func fail(_ reason: String, at now: Int64) {
        let (history, applies) = (history, applies)
        self = WatchSight(cluster)
        (self.history, self.applies, lookedAt) = (history, applies, now)
        (headline, sentence, level, concerns) = (
            "\(cluster) could not be checked.", reason, .warning, ["no look"]
        )
    }

    /// What counts as the same answer.
    var answer: String { ([state.rawValue, seal ?? ""] + concerns).joined(separator: "; ") }
    package var isCalm: Bool { state == .matches && concerns.isEmpty }

    func text(after outcome: String?) -> String {
        [headline, outcome, sentence].compactMap(\.self).joined(separator: " ").safeForTerminal
    }

    /// For a webhook. Chats show `text`.
    func json(_ text: String) -> JSONValue {
        .fields([
            "cluster": .string(cluster.rawValue), "state": .string(state.rawValue),
            "verdict": .string(level.map { "\($0)" } ?? "ok"), "plan": seal.map { .string($0) },
            "text": .string(text.safeForChat), "concerns": list("concerns"),
            "blockers": list("blockers"),
        ])
    }

    private func list(_ field: String) -> JSONValue? {
        problems[field].flatMap { $0.isEmpty ? nil : .array($0) }
    }

    private static func problem(_ code: ProblemCode?, _ object: String) -> JSONValue {
        JSONValue.object(["object": .string(object.safeForChat)]).with(code)
    }
}

extension String {
    /// Chats take `<…>`, `[…](…)` and `@everyone` for links and mentions.
    package var safeForChat: String {
        let marks = [("<", "‹"), (">", "›"), ("](", "] (")]
        let mentions = ["all", "channel", "everyone", "here"].map { ("@\($0)", "＠\($0)") }
        return (marks + mentions).reduce(safeForTerminal) { $0.with($1.1, inPlaceOf: $1.0) }
    }
}
