/// The stable name of a problem, with its explanation.
///
/// Blockers, concerns, notes and the checks of `verify` each carry a code. Messages may be reworded in any release,
/// but a code keeps its meaning, so scripts and alerts can rely on it. `matriarch explain` and docs/reference/problems.md are
/// both generated from these values.
package struct ProblemCode: Hashable, Sendable, CustomStringConvertible {
    /// Lower-case words joined by hyphens: `replica-not-streaming`.
    package let id: String
    /// One line without a final period.
    package let title: String
    /// What the problem is and why it occurs. Blank lines separate paragraphs; indented lines are commands.
    package let cause: String
    /// What to do about it, in the same format.
    package let remedy: String
    /// The kinds of concern that are reported with this code. Metrics and alert rules are labelled by kind.
    package let kinds: [Concern.Kind]

    init(_ id: String, _ title: String, kinds: [Concern.Kind] = [], cause: String, remedy: String) {
        (self.id, self.title, self.kinds) = (id, title, kinds)
        (self.cause, self.remedy) = (cause, remedy)
    }

    /// Looks up a code by its name. Fails for an unknown name, such as one in a plan that a later version saved.
    package init?(id: String) {
        guard let code = Self.byID[id] else { return nil }
        self = code
    }

    package var description: String { id }
    package static func == (left: Self, right: Self) -> Bool { left.id == right.id }
    package func hash(into hasher: inout Hasher) { hasher.combine(id) }

    /// The codes of one topic, which is a section of the reference page.
    package struct Topic: Sendable {
        package let title: String
        package let codes: [ProblemCode]
    }

    /// Every code, in the order of the reference page.
    package static let topics: [Topic] = [
        health, rollout, upgrades, migrations, servers, operations, etcd, routing, settings, roles,
        pooler,
        backups, tls,
        firewall, regions, sites, supabase, removal, planNotes, checks, writeChecks, failoverChecks,
    ]

    private static let byID = Dictionary(topics.flatMap(\.codes).map { ($0.id, $0) }) { first, _ in
        first
    }
}
