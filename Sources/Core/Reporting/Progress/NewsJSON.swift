/// What happens during an apply, for programs: a JSON object a line. `schema/events.schema.json` has its
/// shape.
package struct NewsJSON: Sendable {
    private static let formatVersion = "1.0"

    private let cluster: ClusterName
    private var names: StepNames?
    private var lock = LockWaitText()

    package init(_ cluster: ClusterName) { self.cluster = cluster }

    /// - Parameter moment: as ISO 8601 in UTC.
    /// - Returns: no line for what was told before.
    package mutating func line(for news: ApplyEvent, at moment: String) -> String? {
        guard var fields = told(news) else { return nil }
        fields["cluster"] = .string(cluster.rawValue)
        return Self.line(fields, at: moment)
    }

    /// The last line: how the program ends, and why.
    /// - Parameter lines: as people read them: an indented one goes on with the one before.
    package static func end(code: Int32, lines: [String], at moment: String) -> String {
        let reasons: [String] = lines.reduce(into: []) { reasons, line in
            if let last = reasons.indices.last, line.hasPrefix(" ") {
                reasons[last] += " " + String(line.drop { $0 == " " })
            } else {
                reasons.append(line)
            }
        }
        let problems = ProblemCode.all(labeling: reasons).map(\.id)
        return self.line(
            [
                "event": .string("exit"), "code": .int(Int64(code)), "reasons": .strings(reasons),
                "problem_codes": problems.isEmpty ? nil : .strings(problems),
            ], at: moment)
    }

    private typealias Fields = [String: JSONValue?]

    private static func line(_ fields: Fields, at moment: String) -> String {
        var all = fields
        all["format_version"] = .string(formatVersion)
        all["time"] = .string(moment)
        return JSONValue.fields(all).canonicalText + "\n"
    }

    private mutating func told(_ news: ApplyEvent) -> Fields? {
        switch news {
        case .settling(let motion): return ["event": .string("waiting"), "reason": .string(motion)]
        case .waitingForLock(let wait):
            return lock.line(for: wait).map {
                ["event": .string("waiting"), "reason": .string(String($0.dropLast()))]
            }
        case .planned, .wasApplied, .nothingWasLeft, .completed: return nil
        case .planChanged: return ["event": .string("plan_changed")]
        case .begins(let look):
            names = StepNames(look.plan, in: look.topology)
            return [
                "event": .string("begins"),
                "plan": .string(ReviewedPlan(look.plan, in: look.topology).identity),
                "step_count": .int(Int64(look.plan.steps.count)),
            ]
        case .event(let event): return told(event)
        case .ended(let report, _):
            return [
                "event": .string("ended"), "outcome": .string(report.outcome.key),
                "reason": report.outcome.reason.map { .string($0) },
                "seconds": .double(report.duration.inSeconds),
            ]
        case .notRecorded(let node):
            return ["event": .string("not_recorded"), "node": .string(node.rawValue)]
        }
    }

    private func told(_ event: Event) -> Fields? {
        switch event {
        case .runStarted, .runFinished: nil
        case .stepStarted(let id): step(id, "checking")
        case .stepWaiting(let id, let reason): step(id, "waiting", reason)
        case .stepActing(let id): step(id, "acting")
        case .holdLost(let id, let reason), .holdEnded(let id, let reason):
            step(id, "acting", reason)
        case .stepVerifying(let id, let progress): step(id, "verifying", progress)
        case .stepFinished(let id, let outcome, let duration):
            step(id, outcome.key, outcome.reason, duration)
        case .interruptReceived:
            ["event": .string("stopping"), "reason": .string("asked to stop")]
        case .withdrawn(let reason): ["event": .string("stopping"), "reason": .string(reason)]
        }
    }

    private func step(
        _ id: StepID, _ state: String, _ reason: String? = nil, _ duration: Duration? = nil
    ) -> Fields {
        [
            "event": .string("step"), "step": .string(id.rawValue),
            "title": names.map { .string($0[id]) }, "state": .string(state),
            "reason": reason.map { .string($0) },
            "seconds": duration.map { .double($0.inSeconds) },
        ]
    }
}
