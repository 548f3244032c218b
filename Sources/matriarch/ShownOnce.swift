import Core
import Synchronization

/// Remembers the notes and warnings that this command has shown. One command may read its manifest and plan
/// several times: `apply` plans again under the lock and afterwards, and `maintain --each` does so for every server.
final class ShownOnce: Sendable {
    static let inThisCommand = ShownOnce()

    private let shown = Mutex<Set<String>>([])
    private let causes = Mutex<Set<String>>([])

    /// The lines that were not shown before. They count as shown from now on.
    func new(_ lines: [String]) -> [String] { lines.filter(isNew) }

    /// The plan without the informational notes that were shown before.
    func withNewNotes(_ plan: Plan) -> Plan {
        var result = plan
        result.notes = plan.notes.filter { !$0.isShownOnce || isNew("\(plan.cluster): \($0.line)") }
        return result
    }

    /// Remembers the blockers and problems of a plan that was shown on the terminal that also gets the errors.
    func rememberCauses(of plan: Plan, shownOn stream: Console.Stream) {
        guard Console.isTerminal(stream), Console.isTerminal(.errors) else { return }
        causes.withLock { $0.formUnion(plan.refusalCauses) }
    }

    /// The lines of a failure, with one pointer in place of the causes that are already on the terminal.
    func withoutShownCauses(_ lines: [String]) -> [String] {
        let others = causes.withLock { causes in lines.filter { !causes.contains($0) } }
        return others.count == lines.count ? lines : others + ["see the problems listed above"]
    }

    private func isNew(_ text: String) -> Bool { shown.withLock { $0.insert(text).inserted } }
}
