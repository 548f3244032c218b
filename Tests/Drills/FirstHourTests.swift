import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// `init` with every feature, real database drivers through a switchover, and `destroy`.
    @Suite(.serialized) struct FirstHourTests {
        @Test("a cluster from init works with four drivers, and can be destroyed without a trace")
        func everyFeature() throws {
            defer { _ = try? Lab.lab("reset", "three") }
            let child = try Child(
                Repository.root.appending(path: "Tests/Lab/first-hour").path, [],
                environment: ["MATRIARCH": Repository.program], limit: .seconds(3600))
            let outcome = child.wait()
            #expect(outcome.status == 0, "\(outcome.text.suffix(8000))")
        }
    }
}
