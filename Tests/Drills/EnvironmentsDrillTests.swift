import Foundation
import TestProcesses
import Testing

extension LabTests {
    @Suite(.serialized) struct EnvironmentsDrillTests {
        @Test("staging is a masked clone, and a change reaches it before production")
        func drill() throws {
            let child = try Child(
                Repository.root.appending(path: "Tests/Lab/environments-drill").path, [],
                environment: ["MATRIARCH": Repository.program], limit: .seconds(3600))
            let outcome = child.wait()
            #expect(outcome.status == 0, "\(outcome.text.suffix(8000))")
        }
    }
}
