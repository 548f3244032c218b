import Foundation
import TestProcesses
import Testing

extension LabTests {
    @Suite(.serialized) struct RevertDrillTests {
        @Test("after ten commits and their reverts, the cluster is as it began")
        func drill() throws {
            let child = try Child(
                Repository.root.appending(path: "Tests/Lab/revert-drill").path, [],
                environment: ["MATRIARCH": Repository.program], limit: .seconds(3600))
            let outcome = child.wait()
            #expect(outcome.status == 0, "\(outcome.text.suffix(8000))")
        }
    }
}
