/// Whether what was reviewed is what would be done now (S8).
package enum PlanComparison {
    package enum Difference: Equatable, Sendable {
        case otherCluster(reviewed: String, current: String)
        /// Why the order of the steps is another one.
        case otherLeader(reviewed: String, current: String)
        /// A node is another server now, or is reached in another way.
        case otherServer(node: String, field: String, reviewed: String, current: String)
        /// Reviewed, and no longer planned.
        case gone(step: String)
        /// Planned now, and not reviewed.
        case added(step: String)
        case changed(step: String, field: String, reviewed: String, current: String)
        /// The same steps in another order, where nothing else differs.
        case reordered(step: String)
    }

    /// Every difference: nodes first, then steps in the order of the reviewed plan, then what is new.
    /// Empty: the same plan.
    package static func differences(reviewed: ReviewedPlan, current: ReviewedPlan) -> [Difference] {
        guard reviewed.cluster == current.cluster else {
            return [
                .otherCluster(
                    reviewed: reviewed.cluster.rawValue, current: current.cluster.rawValue)
            ]
        }
        let nodes = Set(reviewed.nodes.keys).union(current.nodes.keys).sorted()
        var found = nodes.flatMap { node in
            let (old, new) = (reviewed.nodes[node] ?? [:], current.nodes[node] ?? [:])
            // A pin counts where the review has it. One that is gone since went with its step or its server.
            func counts(_ field: (key: String, value: JSONValue)) -> Bool {
                field.key != "host_key" && !field.key.hasPrefix("images.")
                    || old[field.key]?.string != nil && new[field.key] != nil
            }
            return changes(old.filter(counts), new.filter(counts)) {
                .otherServer(node: node, field: $0, reviewed: $1, current: $2)
            }
        }
        let currentSteps = Dictionary(
            current.steps.map { ($0.id, $0) }, uniquingKeysWith: { first, _ in first })
        let reviewedIDs = Set(reviewed.steps.map(\.id))
        for step in reviewed.steps {
            if let other = currentSteps[step.id] {
                found += changes(step.fields, other.fields) {
                    .changed(step: step.id, field: $0, reviewed: $1, current: $2)
                }
            } else {
                found.append(.gone(step: step.id))
            }
        }
        found += current.steps.filter { !reviewedIDs.contains($0.id) }.map { .added(step: $0.id) }
        if found.isEmpty, reviewed.steps.map(\.id) != current.steps.map(\.id) {
            let moved = zip(reviewed.steps, current.steps).first { $0.id != $1.id }
            found.append(.reordered(step: moved?.0.id ?? "(a repeated step)"))
        }
        return found
    }

    private static func changes(
        _ reviewed: [String: JSONValue], _ current: [String: JSONValue],
        _ difference: (String, String, String) -> Difference
    ) -> [Difference] {
        let keys = Set(reviewed.keys).union(current.keys).sorted()
        return keys.compactMap { key in
            let old = reviewed[key]
            let new = current[key]
            guard old != new else { return nil }
            return difference(
                key, old?.canonicalText ?? "(absent)", new?.canonicalText ?? "(absent)")
        }
    }
}

extension [PlanComparison.Difference] {
    /// A part of the plan is done, and the rest is as it was.
    var onlyLeaveOut: Bool {
        allSatisfy {
            switch $0 {
            case .gone, .changed(_, field: "after", _, _): true
            default: false
            }
        }
    }
}

extension PlanComparison.Difference {
    /// One line for people, safe to show.
    package var line: String {
        switch self {
        case .otherCluster(let reviewed, let current):
            "the reviewed plan is for \(reviewed), but this plan is for \(current)".safeForTerminal
        case .otherLeader(let reviewed, let current):
            "the leader is now \(current), but was \(reviewed) when the plan was reviewed"
                .safeForTerminal
        case .otherServer(let node, let field, let reviewed, let current)
        where field.hasPrefix("images."):
            ("node \(node): the image \(field.dropFirst("images.".count)) was \(reviewed), and "
                + (current == "null"
                    ? "its registry no longer reports a digest" : "is now \(current)"))
                .safeForTerminal
        case .otherServer(let node, let field, let reviewed, let current):
            "node \(node): \(field): reviewed \(reviewed), now \(current)".safeForTerminal
        case .gone(let step): "\(step): was reviewed, but is no longer planned".safeForTerminal
        case .added(let step): "\(step): is now planned, but was not reviewed".safeForTerminal
        // Its digests say nothing to anybody.
        case .changed(let step, let field, _, _) where field.hasPrefix("contents."):
            "\(step): the content of \(field.dropFirst("contents.".count)) has changed since the review"
                .safeForTerminal
        case .changed(let step, let field, let reviewed, let current):
            "\(step): \(field): reviewed \(reviewed), now \(current)".safeForTerminal
        case .reordered(let step):
            "\(step): has moved to a different position in the plan".safeForTerminal
        }
    }
}
