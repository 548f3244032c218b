@testable import Core

/// Plays `RestoreProcedure` for a scenario, up to its next goal. The scenario's `stored` key answers the question
/// about object storage.
struct RestoreScript {
    private var procedure: RestoreProcedure
    /// What the procedure did in the last part.
    private(set) var transcript: [String] = []

    /// - Parameter words: the options of `matriarch restore`, without `--accept`.
    init(_ words: [String], accepted: Set<Hazard>) {
        func value(of option: String) -> String? { words.drop { $0 != option }.dropFirst().first }
        let selection: RestoreProcedure.Selection =
            value(of: "--from").map { .lineage($0) }
            ?? (words.contains("--undo") ? .previous : .automatic)
        procedure = RestoreProcedure(
            RestoreProcedure.Request(
                to: RecoveryTarget(argument: value(of: "--to") ?? "latest"), from: selection,
                accepted: accepted,
                isDryRun: words.contains("--dry-run")))
    }

    mutating func fail() { _ = procedure.continues(after: .stepFailed) }

    /// - Returns: `nil` if the procedure has ended.
    mutating func advance(_ look: Look, stored: JSONValue) -> Goal? {
        transcript = []
        procedure.findings = RestoreProcedure.Findings(
            tablespaces: [:], backups: .known(.object(["places": stored])),
            backup: .known(.object([:])),
            staleIndexes: .known([]), logins: .known([]))
        while true {
            do throws(ProcedureRefusal) {
                switch try procedure.next(look) {
                case .report(.messages(let lines)): transcript += lines
                case .attempt(let command, let node, _):
                    transcript.append("\(command.summary) on \(node)")
                case .reach(let step):
                    transcript.append(
                        "goal: \(step.goal.summary)"
                            + (step.isConfirmed ? ", without asking again" : ""))
                    return step.goal
                case .done: return nil
                case .observe, .ask, .report, .ignoreFailure: break
                }
            } catch {
                transcript += ["refused: \(error.text)"] + error.details
                guard procedure.continues(after: .other) else { return nil }
            }
        }
    }
}

extension Goal {
    fileprivate var summary: String {
        guard case .restored(let restore) = self else { return "\(self)" }
        return "restore \(restore.target.argument) from \(restore.source)"
    }
}
