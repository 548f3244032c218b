import Foundation

/// The timeouts of the test harness. They end a test that hangs, and never measure the program.
package enum Timeout {
    /// The whole number in `MATRIARCH_TEST_TIMEOUT_FACTOR`, which multiplies each timeout on a slow machine.
    package static let factor: Int = {
        let text = ProcessInfo.processInfo.environment["MATRIARCH_TEST_TIMEOUT_FACTOR"] ?? ""
        guard let factor = text.isEmpty ? 1 : Int(text), factor > 0 else {
            preconditionFailure("MATRIARCH_TEST_TIMEOUT_FACTOR is \(text); expected 1, 2, 3, …")
        }
        return factor
    }()

    /// A multiplied timeout in seconds, as the option or variable of a client program.
    package static func seconds(_ seconds: Int) -> String { String(seconds * factor) }
}
