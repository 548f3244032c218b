import Foundation
import TestProcesses
import Testing

/// The line of docs/automate/pipelines.md that a machine starts for whoever has the key.
@Suite("A key that can only look", .ownThreads)
struct LookoutTests {
    /// Whoever stole it could send manifests that need more than the machine has.
    @Test("must have a limit of memory for what it starts")
    func memory() throws {
        let page = Checkout.root.appending(
            path: "docs/automate/pipelines.md")
        let text = try String(contentsOf: page, encoding: .utf8)
        let command = try #require(text.firstMatch(of: /restrict,command="([^"]*)"/)).1
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try writeProgram("#!/bin/sh\nulimit -d\n", to: folder.appending(path: "matriarch"))
        let outcome = try Running(
            ["/bin/sh", "-c", String(command)],
            environment: ["PATH": folder.path + ":/usr/bin:/bin"]
        ).end()
        // In KiB.
        #expect(outcome.output == "2000000\n", "\(outcome.text)")
    }
}
