import Foundation
import TestProcesses
import Testing

/// Two pgbench processes that write through the default cluster's pooler. One keeps its connections, and the other
/// logs in for each transaction. Every transaction adds a row to `pgbench_history`.
struct Pgbench {
    private let clients: [Child]
    private let folder = Repository.state.appending(path: "pgbench")
    private let rowsBefore: Int

    /// Creates pgbench's four tables.
    static func initialize() throws {
        let outcome = try start(["-i", "-q", "-s", "2"]).wait()
        try #require(outcome.status == 0, "\(outcome.text)")
    }

    init() throws {
        try? FileManager.default.removeItem(at: folder)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        rowsBefore = try Self.rows()
        let common = ["-n", "-N", "-T", "3600", "-l", "--log-prefix", folder.path + "/log"]
        clients = [
            try Self.start(common + ["-c", "4", "-j", "4", "-R", "20", "-M", "prepared"]),
            try Self.start(common + ["-c", "2", "-j", "2", "-R", "2", "-C"]),
        ]
    }

    /// Expects that no transaction failed, and that every committed row exists.
    func finish(_ name: String) throws {
        for client in clients { client.ring() }
        for outcome in clients.map({ $0.wait() }) {
            #expect(outcome.status == 0, "\(outcome.text)")
            #expect(outcome.output.contains("number of failed transactions: 0 "), "\(outcome.text)")
        }
        let latencies = try FileManager.default.contentsOfDirectory(atPath: folder.path)
            .flatMap {
                try String(contentsOf: folder.appending(path: $0), encoding: .utf8).split(
                    separator: "\n")
            }
            .map { $0.split(separator: " ").compactMap { Double($0) } }
        // With a rate, pgbench counts from a transaction's scheduled start, and logs that lag in the last column.
        let waits = latencies.map { ($0[2] - $0[6]) / 1e6 }
        #expect(try Self.rows() - rowsBefore == latencies.count)
        print(
            "measured: \(name): \(latencies.count) transactions, longest \(waits.max() ?? 0) s,"
                + " or \((latencies.map { $0[2] }.max() ?? 0) / 1e6) s with the time in the client's queue"
        )
    }

    func cancel() { for client in clients where client.isRunning { client.kill() } }

    private static func rows() throws -> Int {
        let outcome = try DefaultCluster.sql("select count(*) from pgbench_history")
        return try #require(Int(outcome.output.dropLast()), "\(outcome.text)")
    }

    private static func start(_ options: [String]) throws -> Child {
        try Child(
            "pgbench", ["-h", "172.30.0.11", "-p", "6432"] + options,
            environment: try DefaultCluster.login(of: "app").merging([
                "PGCONNECT_TIMEOUT": Timeout.seconds(60)
            ]) {
                $1
            },
            limit: .seconds(3600))
    }
}
