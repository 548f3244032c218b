import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Three bare servers with public addresses only, and delay between them. Each test creates its cluster.
    @Suite(.serialized) struct RegionsTests {
        @Test("a cluster across regions is verified and updated, and renews its certificates")
        func changes() throws { try perform("checks", "update", "renew") }

        @Test("a cluster across regions survives the loss of a zone, and is restored")
        func failures() throws { try perform("failover", "partition", "restore") }

        @Test("a cluster across regions keeps its leader despite packet loss")
        func quiet() throws { try perform("quiet") }

        private func perform(_ stages: String...) throws {
            defer { _ = try? Lab.lab("down", "regions") }
            let outcome = try Child(
                Repository.root.appending(path: "Tests/Lab/regions").path,
                ["prepare", "create"] + stages,
                environment: [
                    "MATRIARCH": Repository.program,
                    "MATRIARCH_QUIET_SECONDS": "\(Shard.share(of: 3600))",
                ], limit: .seconds(10_800)
            ).wait()
            print(
                outcome.output.split(separator: "\n").filter { $0.hasPrefix("measured:") }.joined(
                    separator: "\n"))
            #expect(outcome.status == 0, "\(outcome.text.suffix(8000))")
        }
    }
}
