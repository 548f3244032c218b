import Foundation
import Testing

@testable import Core

/// Each file's name is a duty. `UPDATE_GOLDEN=1` writes what is said now, and so does an answer that a file
/// leaves open: read the difference before you commit it.
@Suite struct ScenarioTests {
    @Test("each scenario must get the answers that it expects", arguments: Scenario.names)
    func scenario(_ name: String) throws {
        let scenario = try Scenario(name)
        let text = try scenario.played(check: check)
        if text == scenario.text { return }
        let isOpen = scenario.parts.contains { part in
            Scenario.Answer.allCases.contains { part[$0.rawValue] == .null }
        }
        let isRenewed = ProcessInfo.processInfo.environment["UPDATE_GOLDEN"] == "1"
        if isOpen || isRenewed { try Data(text.utf8).write(to: Scenario.file(of: name)) }
        if !isRenewed { Issue.record("\(name)\n\(difference(from: scenario.text, to: text))") }
    }

    /// Each concern must be in every format.
    private func check(_ look: Look) throws {
        let status = ClusterStatus(look)
        let causes = status.verdict.causes
        let plan = PlanReport(look.plan, in: look.topology, observed: look.observed)
        #expect(try JSONText.value(of: plan.json.prettyText.utf8) == plan.json)
        // Plan and apply end with 1 for what is a fault, and has no step.
        let isFaulty = causes.contains { $0.health != .healthy && !$0.isSeenTo }
        #expect((try? look.checkAllIsWell()) == nil ? isFaulty : !isFaulty)
        guard let first = causes.first, let level = status.verdict.level else { return }
        let (text, json) = (status.text(.plain), status.json())
        #expect(text.split(separator: "\n").first?.contains(first.text) == true)
        let planText = PlanText.render(plan, style: .plain)
        // A plan lists a concern of several servers once, beginning with the first server.
        let isListed = [planText, planText.replacing(/(, node-\d+)+/, with: "")].contains {
            $0.contains(first.text)
        }
        // A plan has a step for a pending scale-down, and no warning.
        if first.code != .scaleDownPending, !isListed {
            // A plan quotes the evidence only once, so a step or a note may have it instead.
            let name = "\(first.object)"
            let evidence =
                first.text.firstRange(of: ": ").map { String(first.text[$0.upperBound...]) }
                ?? String(first.text.trimmingPrefix(name + " "))
            let code = try #require(first.code)
            for part in [name, evidence, code.label] { #expect(planText.contains(part)) }
        }
        #expect(json["verdict"]?.string == level.rawValue)
        #expect(plan.json["summary"]?["verdict"]?.string == level.rawValue)
        let metrics = ClusterStatus.metrics([status])
        // The leader may be a member that did not answer, or on such a server.
        let tellsOfLeader =
            !look.health.leaders.isEmpty || look.unseen.isEmpty && plan.health == .down
        let hasLeader = "has_leader{cluster=\"crm\"} \(status.takesWrites ? 1 : 0)\n"
        #expect(metrics.contains(hasLeader) == tellsOfLeader)
        for found in causes {
            #expect(text.contains(found.text))
            #expect(json["concerns"]?.array?.contains { $0["text"]?.string == found.text } == true)
            let labels = "kind=\"\(found.kind.rawValue)\",object=\"\(found.object)\""
            let number = found.level == .critical ? 2 : 1
            #expect(
                metrics.contains("matriarch_concern{cluster=\"crm\",\(labels)} \(number)\n"))
        }
    }

    @Test("the scenarios are there: without them the test above would pass on nothing")
    func scenariosExist() { #expect(Scenario.names.count > 100) }

    private func difference(from old: String, to new: String) -> String {
        let lines = [old, new].map { $0.split(separator: "\n", omittingEmptySubsequences: false) }
        return lines[1].difference(from: lines[0]).map { change in
            switch change {
            case .remove(let offset, let line, _): "- \(offset + 1): \(line)"
            case .insert(let offset, let line, _): "+ \(offset + 1): \(line)"
            }
        }.joined(separator: "\n")
    }
}
