import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Three bare servers with public addresses only, and delay between them.
    @Suite(.serialized) struct RegionsTests {
        @Test("a cluster across regions is created, updated, failed over and restored")
        func everyStage() throws {
            defer { _ = try? Lab.lab("down", "regions") }
            let outcome = try Child(
                Repository.root.appending(path: "Tests/Lab/regions").path, [],
                environment: ["MATRIARCH": Repository.program], limit: .seconds(10_800)
            ).wait()
            print(
                outcome.output.split(separator: "\n").filter { $0.hasPrefix("measured:") }.joined(
                    separator: "\n"))
            #expect(outcome.status == 0, "\(outcome.text.suffix(8000))")
        }
    }
}
