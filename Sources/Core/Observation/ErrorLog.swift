/// The recent errors and warnings in one log, and the rule for which of them continue.
///
/// Every error and warning counts unless it is known to be harmless. A failover or a restart causes them too, so only
/// a message that has lasted and has not stopped is reported.
struct ErrorLog: Sendable {
    /// How long a message has to last before it counts.
    enum Persistence: Sendable {
        case once, everyRound
        /// The message must recur steadily, at least this many times.
        case steady(times: Int)

        static let error = steady(times: 5)
        /// Routine work, such as a rolling update, causes a few warnings in a row.
        static let warning = steady(times: 10)
    }

    private struct Series: Sendable {
        var text = ""
        /// How many seconds ago the message was logged.
        var ages: Set<Int64> = []
        /// The numbers of Patroni's rounds in which it was logged.
        var rounds: Set<Int> = []
        var persistence = Persistence.error
        var isWarning = false
    }

    private var series: [String: Series] = [:]
    /// The number of Patroni's current round; always 0 in other logs.
    private var round = 0

    /// Adds a message, which has to be newer than those before it.
    /// - Parameter key: the same for all repetitions of the message.
    /// - Parameter persistence: `nil` for the usual one of its severity.
    mutating func add(
        _ text: String, as key: String, age: Int64, isWarning: Bool = false,
        counts persistence: Persistence? = nil
    ) {
        series[key, default: Series()].text = text
        series[key]?.isWarning = isWarning
        series[key]?.persistence = persistence ?? (isWarning ? .warning : .error)
        series[key]?.ages.insert(min(max(age, 0), 86_400))
        series[key]?.rounds.insert(round)
    }

    /// Adds a line of a container's log.
    mutating func add(line: String, age: Int64) {
        if line.holds(" INFO: ") {
            if line.holds("INFO: no action") { round += 1 }
            // Patroni restarts PostgreSQL without calling the reason an error.
            if line.holds("INFO: postmaster pid=") {
                add("Patroni keeps restarting PostgreSQL", as: "start", age: age, isWarning: true)
            }
            return
        }
        let delay = Self.delay(in: line)
        guard delay?.isShort != true, !Self.harmless.contains(where: line.holds),
            let level = Self.level(of: line), level != .information
        else { return }
        var text = FailureLog.message(of: line).drop { $0.isNumber || "-:,. ".contains($0) }
        // PgBouncer's time is followed by its zone and a process ID.
        let words = text.split(separator: " ", maxSplits: 2)
        if words.count == 3, words[1].hasPrefix("["), words[1].hasSuffix("]") { text = words[2] }
        // A slow disk shows in several messages of etcd, which together are one series.
        add(
            text + (delay.map { " (\($0.text))" } ?? ""),
            as: delay == nil ? String(text.lazy.filter(\.isLetter).prefix(40)) : "delay", age: age,
            isWarning: level == .warning,
            counts: Self.aboutEtcd.contains(where: line.holds) ? .everyRound : nil)
    }

    /// The first word at the start of a line that names a level.
    private static func level(of line: String) -> Level? {
        line.utf8.prefix(100).split { !$0.isLetter }.lazy
            .compactMap { levels[Substring($0).lowercased()] }.first
    }

    /// The latest text of the most frequent message that continues. An error takes precedence over a warning.
    /// - Parameter seconds: older messages do not count, because a restart explains them.
    func continuingError(inLast seconds: Int64 = .max) -> String? {
        func rank(_ series: Series) -> (Int, Int, String) {
            (series.isWarning ? 0 : 1, series.ages.count, series.text)
        }
        return series.values.filter { continues($0, inLast: seconds) }
            .max { rank($0) < rank($1) }?.text
    }

    private func continues(_ error: Series, inLast seconds: Int64) -> Bool {
        switch error.persistence {
        case .once: return true
        case .everyRound: return isInEveryRound(error)
        case .steady(let times):
            let ages = error.ages.filter { $0 <= seconds }.sorted()
            return isInEveryRound(error) || Self.isSteady(ages, times: times) || Self.recurs(ages)
        }
    }

    /// Whether each of Patroni's last ten successful rounds had the error. The first round without it ends the report.
    private func isInEveryRound(_ error: Series) -> Bool {
        (round - 10..<round).allSatisfy(error.rounds.contains) && error.ages.contains { $0 <= 90 }
    }

    /// Whether the error has recurred for a while, and its next repetition is not overdue. Errors often come in
    /// bursts, so a pause counts as the end only if it is longer than any pause so far.
    private static func isSteady(_ ages: [Int64], times: Int) -> Bool {
        let pauses = zip(ages, ages.dropFirst()).map { $1 - $0 }.prefix { $0 <= 90 }
        guard pauses.count + 1 >= times else { return false }
        let span = ages[pauses.count] - ages[0]
        let usual = max(span / Int64(pauses.count) * 3 / 2, pauses.max() ?? 0)
        return (span >= 120 || pauses.count + 1 >= 45) && ages[0] <= usual + 2
    }

    /// Whether the error has come back five times within minutes, as when a connection flaps, and is not overdue.
    private static func recurs(_ ages: [Int64]) -> Bool {
        let pauses = zip(ages, ages.dropFirst()).map { $1 - $0 }.prefix { $0 <= 300 }
            .filter { $0 > 60 }
        return pauses.count >= 4 && ages[0] <= (pauses.max() ?? 0) + 30
    }

    /// The delay that a record of etcd reports. etcd warns from 100 ms on, but holds an election only after a second.
    private static func delay(in line: String) -> (text: String, isShort: Bool)? {
        guard
            let key = [#""took":""#, #""time spent":""#, #""exceeded-duration":""#].first(
                where: line.holds),
            let start = line.utf8.firstRange(of: key.utf8)?.upperBound
        else { return nil }
        // Go writes `12.5µs`, `612.3ms`, `2.7s` and `1m3.2s`.
        let value = line[start...].prefix { $0 != "\"" }
        let number = value.prefix(while: \.isNumber)
        let unit = value.drop { $0.isNumber || $0 == "." }.prefix(while: \.isLetter)
        let isShort = unit == "ms" ? Int(number) ?? 0 < 500 : ["µs", "ns"].contains(unit)
        return ("\(number) \(unit == "m" ? "min" : unit)", isShort)
    }

    private enum Level { case information, warning, error }

    private static let levels: [String: Level] = [
        "debug": .information, "info": .information, "log": .information, "notice": .information,
        "warn": .warning, "warning": .warning, "error": .error, "critical": .error, "fatal": .error,
        "panic": .error, "alert": .error, "emerg": .error,
    ]

    /// Patroni logs these now and then while one etcd member is away, and in every round if etcd is too slow.
    private static let aboutEtcd = ["Request to server", "watchprefix failed"]

    /// Messages about a client, about routine work, or about another container, whose state is checked directly.
    private static let harmless = [
        // Patroni, while an etcd member is away.
        "Failed to get list of machines", "Retrying (Retry(", "failed to resolve host",
        // Patroni, about a health check that has disconnected early.
        "during processing of request", "WARNING: Traceback",
        // etcd, about one client's connection.
        "\"rejected connection\"", "rejected connection on client endpoint",
        // etcd, about each HTTP request with a client certificate, such as the controller's election, and one that has ended.
        "ignoring common name in gRPC-gateway", "invalid Read on closed Body",
        // PgBouncer, about one client's connection or login.
        " C-0x", "server login failed", "TLS accept error", "tls_sbufio_",
        // HAProxy, while a backend has no member, when a member changes its role, and during a reload.
        "has no server available", "Layer7 wrong status", " is UP", "stopped (cumulated",
        "Former worker",
    ]
}

extension ErrorLog {
    /// Reads the logs of the cluster's own containers, by container ID. A declared service logs its users' errors.
    static func inspection(of desired: Desired) -> Inspection<[String: ErrorLog]> {
        let text = program.text(with: [
            "project": desired.project.name,
            "ignored": desired.services.map { "/\($0.name)" }.joined() + "/",
        ])
        return Inspection("logs", at: .server, within: .seconds(8), text) { output, _ in
            logs(in: output)
        }
    }

    private static let program = ServerProgram(PackageResources.container_logs_sh)

    /// Parses the output of `container_logs.sh`.
    static func logs(in output: [UInt8]) -> [String: ErrorLog] {
        let lines = output.split(separator: UInt8(ascii: "\n")).prefix(10_000)
            .map { String(decoding: $0, as: UTF8.self) }
        guard let now = lines.first.flatMap({ Int64($0) }), now >= 0 else { return [:] }
        var logs: [String: ErrorLog] = [:]
        for line in lines.dropFirst() {
            let fields = line.split(separator: " ", maxSplits: 2)
            guard fields.count == 3, let time = Moments.seconds(of: "\(fields[1].prefix(19))Z")
            else { continue }
            logs[String(fields[0]), default: ErrorLog()]
                .add(line: String(fields[2]), age: now - time)
        }
        return logs
    }
}

extension Observer {
    /// Takes each container's continuing error from the first observation's batch.
    func readErrorLogs(_ servers: inout [NodeName: Reading<ObservedNode>], _ batches: Batches) {
        // While members and etcd are restarted, everything that connects to them logs errors.
        let calm = servers.compactMapValues(\.value).flatMap { name, node in
            (members(on: name, node) + node.containers.filter(desired.isEtcd))
                .compactMap { $0.uptime(by: node.clock)?.wholeSeconds }
        }.min()
        for (name, results) in batches {
            guard var node = servers[name]?.value,
                let logs = ErrorLog.inspection(of: desired)
                    .reading(from: results, in: [], on: name)?.value
            else { continue }
            for (index, container) in node.containers.enumerated() {
                node.containers[index].continuingError = logs[container.id]?.continuingError(
                    inLast: calm ?? .max)
            }
            servers[name] = .known(node)
        }
    }
}
