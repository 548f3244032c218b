/// One thing done to the world. An action is a short sequence of them.
package enum Effect: Hashable, Sendable {
    case command(Command, on: NodeName)
    case request(WebRequest, Action.PatroniVerb, limit: Duration)
    case transfer(Transfer)

    /// Whether it matters that this effect has happened, if the next one cannot begin.
    var changesSomething: Bool {
        if case .command(let command, _) = self { !command.onlyWatches } else { true }
    }

    static func command(
        _ summary: String, _ script: String, limit: Duration, on node: NodeName
    ) -> Effect {
        .command(Command(summary, preluded: script, limit: limit), on: node)
    }
}

/// A command whose input is what a read-only script prints on another node, however large that is.
package struct Transfer: Hashable, Sendable {
    package var output: Script
    package var source: NodeName
    package var command: Command
    package var node: NodeName
}

/// Why an action has no effects at this moment: a fact that it is built from is missing.
package struct MissingFact: Error, Equatable, Sendable, CustomStringConvertible {
    package var text: String
    package var description: String { text }
    package init(_ text: String) { self.text = text }
}

/// What turns an action into effects.
package protocol EffectSource: Sendable {
    /// - Parameter observed: read right before the act.
    func effects(of action: Action, seeing observed: Observed) throws(MissingFact) -> [Effect]
}

/// What became of the effects of one action.
package enum ActOutcome: Equatable, Sendable {
    case succeeded
    /// Nothing was begun: it may be tried again, after its guards.
    case notStarted(String)
    case failed(String)
    /// It may have taken effect, now or later: it has to be looked at.
    case unknown(String)
}
