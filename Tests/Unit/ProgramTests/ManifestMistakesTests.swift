import Foundation
import TestProcesses
import Testing

@Suite(.ownThreads) struct ManifestMistakesTests {
    @Test("ten mistakes must give ten located problems in one run")
    func tenMistakes() throws {
        let file = Checkout.root.appending(path: "Tests/Unit/ProgramTests/ten-mistakes.yaml").path
        let outcome = try Program.run("validate", file)
        let errors = outcome.text.split(separator: "\n").filter { $0.contains(": error: ") }
        #expect(outcome.status == 1)
        #expect(errors.count == 10, "\(outcome.text)")
        for error in errors {
            let place = error.split(separator: ":").dropFirst().prefix(2)
            #expect(place.allSatisfy { Int($0) != nil }, "no line and column: \(error)")
        }
    }
}
