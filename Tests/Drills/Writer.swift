import Foundation
import TestProcesses

/// Sessions that idle through HAProxy, as those of a pool do.
final class Sessions {
    static let count = 50
    private let child: Child

    init(port: Int) throws {
        child = try Child(
            Repository.root.appending(path: "Tests/Lab/sessions.py").path,
            ["--host", "172.30.0.11", "--port", "\(port)", "--sessions", "\(Self.count)"],
            environment: ["PGPASSWORD": try Lab.secrets()["PGPASSWORD_SUPERUSER"] ?? ""])
        try Lab.until("the sessions are open", within: 60) { child.errors.contains("open") }
    }

    /// How many still answer.
    func end() throws -> Int {
        child.terminate()
        let outcome = child.wait()
        guard let alive = Int(outcome.output.trimmingCharacters(in: .whitespacesAndNewlines)) else {
            throw LabFailure("the sessions said \(outcome.text)")
        }
        return alive
    }
}

/// A writer through HAProxy that runs beside an apply.
final class Writer {
    private let child: Child

    /// - Parameter hosts: whose HAProxy it goes through; the next one when one fails. The rows are
    ///   read back from whoever leads in the end.
    convenience init(hosts: [String] = ["172.30.0.11", "172.30.0.12"]) throws {
        try self.init(
            ["--host", hosts.joined(separator: ","), "--port", "5000"],
            environment: ["PGPASSWORD": try Lab.secrets()["PGPASSWORD_SUPERUSER"] ?? ""])
    }

    /// - Parameter arguments: the options of `Tests/Lab/writer.py`.
    init(_ arguments: [String], environment: [String: String]) throws {
        child = try Child(
            Repository.root.appending(path: "Tests/Lab/writer.py").path, arguments,
            environment: environment, limit: .seconds(3600))
        try Lab.until("the writer wrote", within: 60) { child.errors.contains("writing") }
    }

    struct Result {
        var rows: Int
        var lost: Int
        /// Transactions that were rejected, or whose answer never came.
        var failed: Int
        var longestPause: Double
        var line: String
    }

    func stop() throws -> Result {
        child.terminate()
        let outcome = child.wait()
        guard
            let json = try JSONSerialization.jsonObject(with: Data(outcome.output.utf8))
                as? [String: Any],
            let rows = json["rows"] as? Int, let lost = json["rows_lost"] as? Int,
            let rejected = json["rejected"] as? Int, let unknown = json["indeterminate"] as? Int,
            let pause = json["longest_pause"] as? Double
        else { throw LabFailure("the writer said \(outcome.text)") }
        return Result(
            rows: rows, lost: lost, failed: rejected + unknown, longestPause: pause,
            line: outcome.output)
    }
}
