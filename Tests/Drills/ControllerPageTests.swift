import Foundation
import TestProcesses
import Testing

extension LabTests {
    @Suite(.serialized) struct ControllerPageTests {
        @Test(
            "the page on the controller leads from a repository to plans that are applied by its policy"
        )
        func wholePage() throws {
            _ = try Manifest.freshWithBackups()
            defer { _ = try? Lab.lab("reset", "three") }
            let manifest = try Manifest.three().withBackups().write()
            let outcome = try run("Tests/Lab/controller.py", [Repository.program, manifest])
            #expect(outcome.status == 0, "\(outcome.text)")
        }
    }
}
