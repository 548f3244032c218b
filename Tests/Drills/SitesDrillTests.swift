import Foundation
import TestProcesses
import Testing

extension LabTests {
    @Suite(.serialized) struct SitesDrillTests {
        private func drill(_ stages: String...) throws {
            let child = try Child(
                Repository.root.appending(path: "Tests/Lab/sites-drill").path, ["create"] + stages,
                environment: ["MATRIARCH": Repository.program], limit: .seconds(3600))
            let outcome = child.wait()
            #expect(outcome.status == 0, "\(outcome.text.suffix(8000))")
        }

        @Test("planned switches lose no row of the clients at either site")
        func switches() throws { try drill("switch") }

        @Test("the next apply finishes a switch that was killed")
        func kills() throws { try drill("kill") }

        @Test("the standby follows a rotation, the archive alone, and a major upgrade")
        func changes() throws { try drill("change", "archive", "upgrade") }

        @Test("the standby takes over from a lost site, which comes back as its standby")
        func loss() throws { try drill("loss") }
    }
}
