@testable import Core
import Testing

@Suite struct ProgressTextTests {
    private let condition = Condition.streaming("postgres-2", maxLag: .mebibytes(1))

    @Test("the observed state replaces the neutral text only after an unusually long wait")
    func longWait() {
        let refused = Verdict.wait("connection refused")
        #expect(
            condition.progressText(refused, after: .seconds(29))
                == "waiting for postgres-2 to stream from the leader")
        #expect(condition.progressText(refused, after: .seconds(30)) == nil)
    }

    @Test("the progress of a clone is never hidden")
    func progress() {
        #expect(condition.progressText(.underWay("copied 1 GB of 9 GB"), after: .zero) == nil)
    }
}
