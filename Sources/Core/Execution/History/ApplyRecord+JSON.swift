/// The line of a record, in both directions.
extension ApplyRecord {
    /// As a line of the history and in what `history` prints.
    package var json: JSONValue { .object(fields) }

    package var fields: [String: JSONValue] {
        var fields: [String: JSONValue?] = [
            "format_version": .string(Self.formatVersion), "apply": .string(author.apply),
            "cluster": .string(cluster), "plan": .string(plan),
            "step_count": .int(Int64(stepCount)), "who": .string(author.who),
            "actor": author.actor.map { .string($0.text) }, "started_at": .string(startedAt),
            "manifest_sha256": .string(author.manifestDigest),
            "rendering_sha256": rendering.map { .string($0) },
            "commit": author.commit.map { .string($0) }, "version": .string(author.version),
        ]
        if let ending {
            fields["ended_at"] = .string(ending.at)
            fields["outcome"] = .string(ending.outcome)
            fields["reason"] = ending.reason.map { .string($0) }
            fields["seconds"] = .double(ending.seconds)
            fields["steps"] = .array(ending.steps.map(\.json))
        }
        return fields.compactMapValues { $0 }
    }

    /// - Returns: `nil` for what is no record, or one of another major version of the format.
    init?(line: some Sequence<UInt8>) {
        guard let value = try? JSONText.value(of: line),
            value["format_version"]?.string?.split(separator: ".").first == "1",
            let apply = value["apply"]?.string, !apply.isEmpty,
            let cluster = value["cluster"]?.string, let started = value["started_at"]?.string
        else { return nil }
        author = Author(
            apply: apply, who: value["who"]?.string ?? "unknown",
            actor: value["actor"]?.string.map(Initiator.init(stored:)),
            manifestDigest: value["manifest_sha256"]?.string ?? "",
            commit: value["commit"]?.string, version: value["version"]?.string ?? "")
        self.cluster = cluster
        plan = value["plan"]?.string ?? ""
        stepCount = 0
        if case .int(let count) = value["step_count"] { stepCount = max(0, Int(clamping: count)) }
        startedAt = started
        ending = Ending(value)
        rendering = value["rendering_sha256"]?.string
    }
}

extension ApplyRecord.Ending {
    fileprivate init?(_ value: JSONValue) {
        guard let outcome = value["outcome"]?.string, let at = value["ended_at"]?.string else {
            return nil
        }
        self.at = at
        self.outcome = outcome
        reason = value["reason"]?.string
        seconds = value["seconds"]?.number ?? 0
        if case .array(let steps) = value["steps"] {
            self.steps = steps.compactMap(ApplyRecord.Step.init)
        } else {
            steps = []
        }
    }
}

extension ApplyRecord.Step {
    fileprivate init?(_ value: JSONValue) {
        guard let id = value["id"]?.string, let outcome = value["outcome"]?.string else {
            return nil
        }
        self.init(
            id: id, outcome: outcome, reason: value["reason"]?.string,
            seconds: value["seconds"]?.number)
    }

    /// Format 1 stores only the id of a step, so its kind is decoded from the id's verb.
    init(id: String, outcome: String, reason: String? = nil, seconds: Double? = nil) {
        let kinds: [Substring: Kind] = ["stop": .stop, "start": .start]
        self.init(
            id: id, kind: kinds[id.prefix { $0 != ":" }] ?? .other, outcome: outcome,
            reason: reason, seconds: seconds)
    }

    fileprivate var json: JSONValue {
        .fields([
            "id": .string(id), "outcome": .string(outcome), "reason": reason.map { .string($0) },
            "seconds": seconds.map { .double($0) },
        ])
    }
}

extension JSONValue {
    var number: Double? {
        switch self {
        case .int(let value): Double(value)
        case .double(let value): value
        default: nil
        }
    }
}
