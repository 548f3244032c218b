@testable import Core
import Testing

@Suite("Reports without noise")
struct RepetitionTests {
    private static let evidence = "can no longer access replication slot"
    private static let reason = "is running but does not stream: \(evidence)"

    private func formats(_ plan: Plan) -> [String] {
        let report = PlanReport(plan, in: Scenario.topology)
        return [PlanText.render(report), PlanMarkdown.render([report]), PlanHTML.render([report])]
    }

    @Test(
        "the evidence for one fault is printed once, wherever it occurs",
        arguments: [false, true], [false, true])
    func oneCause(hasStep: Bool, hasBlocker: Bool) {
        var plan = Plan(cluster: "shop")
        var concern = Concern(
            code: .checkReplication, .replica, .critical, .member("postgres-2"),
            "postgres-2 \(Self.reason)", remedy: "read its log")
        concern.isSeenTo = hasStep
        plan.concerns = [concern]
        if hasStep {
            let action = Scenario.member(.recreate, "postgres-2")
            plan.steps = [Scenario.step("recreate:postgres-2", action, [.broken(Self.reason)])]
        }
        if hasBlocker {
            plan.blockers = [
                Blocker(
                    object: "postgres-1", seen: "postgres-2 \(Self.reason)",
                    expected: "a healthy replica", remedy: "repair it", code: .checkFailover)
            ]
        }
        for text in formats(plan) { #expect(text.ranges(of: Self.evidence).count == 1) }
        #expect(formats(plan)[0].contains("[check-replication]"))
        let json = PlanJSON.value(plan, in: Scenario.topology)
        #expect(json.items("blockers").allSatisfy { $0.text("seen").contains(Self.evidence) })
    }

    @Test("two members with the same fault each keep their evidence")
    func twoCauses() {
        let concerns = ["postgres-2", "postgres-4"].map { name in
            Concern(
                code: .checkReplication, .replica, .critical, .member(ServiceName(name)),
                "\(name) \(Self.reason)")
        }
        for text in formats(Plan(cluster: "shop", concerns: concerns)) {
            #expect(text.ranges(of: Self.evidence).count == 2)
        }
    }

    @Test("a cluster without free connections is said to refuse them")
    func refusing() {
        let full = Concern(
            code: .checkConnections, .connections, .critical, .member("postgres-1"),
            "postgres-1 has no free connection")
        let verdict = Plan(cluster: "shop", concerns: [full]).verdict(in: Scenario.topology)
        #expect(
            verdict.summaryWithCause
                == "shop is refusing connections: postgres-1 has no free connection [check-connections]"
        )
    }

    @Test("a note about losing data is never folded away", arguments: ProblemCode.dataLossNotes)
    func losses(code: ProblemCode) throws {
        var plan = Scenario.rolling
        plan.notes = [.advice(.notInManifest, "a minor remark"), .advice(code, "rows are lost")]
        for page in formats(plan).dropFirst() {
            #expect(page.ranges(of: "rows are lost").count == 1)
            let loss = try #require(page.firstRange(of: "rows are lost"))
            #expect(!page[..<loss.lowerBound].contains("<details"))
            #expect(page[loss.upperBound...].contains("a minor remark"))
        }
    }

    @Test("a later plan of the same operation repeats only the notes that still matter")
    func notesOnce() {
        let waiting = Note.waiting(object: "auth", reason: "there is no leader")
        let (old, new) = (Note.advice(.notInManifest, "old"), Note.advice(.notInManifest, "new"))
        let loss = Note.advice(.slotsLost, "slots are lost")
        let plan = Plan(cluster: "shop", notes: [old, waiting, loss, new])
        #expect(plan.omitting([old, waiting, loss]).notes == [waiting, loss, new])
    }
}
