@testable import Core
import Testing

@Suite("What a rolling maintenance shows before it asks for consent") struct StepLossesTests {
    /// Only the unlogged table was shown, although the consent also covered the commits.
    @Test("commits on a full disk are named beside unlogged rows") func commitsAndRows() throws {
        let step = Step(
            id: "switchover:postgres-2",
            action: .patroni(.switchover(from: "postgres-1", to: "postgres-2")),
            causes: [.topology("commits are lost")], done: .leads("postgres-2"), limit: .zero,
            impacts: [
                try #require(Hazard.dataLoss.impact),
                Impact(.dataLost, "unlogged tables are emptied", requires: .dataLoss),
                Impact(.accessLost, "sessions end"),
            ])
        #expect(step.losses == ["commits are lost", "unlogged tables are emptied"])
    }
}
