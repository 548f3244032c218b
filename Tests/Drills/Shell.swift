import Foundation
import TestProcesses

typealias Outcome = Running.Outcome

/// The lab could not do what a test needs: not a finding about the program under test.
struct LabFailure: Error, CustomStringConvertible {
    var description: String
    init(_ description: String) { self.description = description }
}

/// A program that the lab's tests run in the checkout.
final class Child {
    private let process: Running
    private let lockstep: Lockstep?

    /// - Parameter look: sees every line of standard error before the child can write the one
    ///   after the next.
    init(
        _ program: String, _ arguments: [String], environment: [String: String] = [:],
        limit: Duration = .seconds(900), look: (@Sendable (String) -> Void)? = nil
    ) throws {
        lockstep = try look.map { try Lockstep($0) }
        process = try Running(
            ["env", "-C", Repository.root.path, program] + arguments,
            environment: ProcessInfo.processInfo.environment.merging(environment) { $1 },
            errors: lockstep?.writing, limit: limit)
        process.endInput()
        lockstep?.start()
    }

    var id: pid_t { process.id }
    var isRunning: Bool { process.isRunning }
    func interrupt() { Foundation.kill(process.id, SIGINT) }
    func terminate() { Foundation.kill(process.id, SIGTERM) }
    func kill() { Foundation.kill(process.id, SIGKILL) }
    /// To pgbench: its time is over.
    func ring() { Foundation.kill(process.id, SIGALRM) }

    /// What it has complained of so far.
    var errors: String { lockstep?.errors ?? process.errors }

    func wait() -> Outcome {
        var outcome = process.wait()
        lockstep?.waitForEnd()
        outcome.errors = errors
        return outcome
    }
}

@discardableResult
func run(
    _ program: String, _ arguments: [String], environment: [String: String] = [:]
) throws -> Outcome {
    try Child(program, arguments, environment: environment).wait()
}

/// Where things are in the checkout.
enum Repository {
    static let root = Checkout.root
    static let lab = root.appending(path: "Tests/Lab/lab").path
    static let state = root.appending(path: "Tests/Lab/.state")
    /// The program that was built with the tests, unless `MATRIARCH_PROGRAM` names another.
    static var program: String {
        ProcessInfo.processInfo.environment["MATRIARCH_PROGRAM"]
            ?? URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent()
            .appending(path: "matriarch").path
    }
}
