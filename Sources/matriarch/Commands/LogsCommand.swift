import ArgumentParser
import Core

struct LogsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logs",
        abstract: "Show the logs of all containers, merged by time.",
        discussion: """
            Shows the logs of PostgreSQL, Patroni, etcd, HAProxy and the services. Each line has \
            a timestamp (UTC) and its source. No secrets are needed, and nothing is changed.

            Passwords are redacted. SQL statements and row values are kept so that you can search \
            for them. To share logs with someone else, use `matriarch report`.

            Examples:

              matriarch logs cluster.yaml --errors --since 1h
              matriarch logs cluster.yaml postgres-2 -f
              matriarch logs cluster.yaml haproxy@node-1 etcd --grep timeout
            """)

    @OptionGroup var manifest: ManifestOptions

    @Argument(
        help: """
            Members, components or services. Use NAME@NODE to select the container on one server. \
            Default: all.
            """,
        completion: ManifestNames.containers.completion)
    var what: [String] = []

    @Flag(name: .shortAndLong, help: "Show new lines as they arrive, until Ctrl-C.")
    var follow = false

    @Option(
        help: ArgumentHelp(
            "Show only lines newer than this, such as 90s, 15m, 2h or 1d.", valueName: "duration"))
    var since: TimeSpan?

    @Option(
        help: ArgumentHelp(
            """
            The number of lines to show from the end of each log. Default: 100, or all with \
            --since.
            """,
            valueName: "number"))
    var tail: UInt16?

    @Option(
        help: ArgumentHelp(
            "Show only lines that contain this text, ignoring case.", valueName: "text"))
    var grep: String?

    @Flag(help: "Show only lines that report an error.")
    var errors = false

    @OptionGroup var color: ColorOptions

    func run() async throws {
        let entry = try manifest.onlyCluster()
        try await ReadingSession.using(entry.desired) { try await show(entry.desired, $0) }
    }

    private func show(_ desired: Desired, _ session: ReadingSession) async throws {
        let look = try await session.locate(desired)
        let begin = since.map { Moment.before($0.duration) }
        let sources = try look.logs(of: what, since: begin)
        Console.complain(
            look.unseen.map {
                let reason = look.observed.nodes[$0]?.reason ?? "the server was not checked"
                return "\($0): \(reason); its logs are not included"
            })
        guard !sources.isEmpty else { throw Failure("\(desired.name): there are no logs to show") }
        let width = sources.values.joined().map(\.name.count).max() ?? 0
        let most = tail.map(Int.init) ?? (begin == nil ? 100 : nil)
        var logs = sources.mapValues { FollowedLog(request: LogRequest($0, tail: most)) }
        let redactor = look.observed.redactor()
        var hasFailed = !look.unseen.isEmpty
        while true {
            let questions = logs.map { node, log in (node, log.request.question(on: node)) }
            var lines: [LogLine] = []
            for (node, answer) in await session.nodes.ask(
                Dictionary(uniqueKeysWithValues: questions))
            {
                lines += logs[node]?.take(answer, from: node) ?? []
            }
            hasFailed = hasFailed || logs.values.contains { $0.isSilent }
            for line in lines.sorted(by: { $0.time < $1.time }) {
                guard !errors || line.isError,
                    grep.map({ line.text.lowercased().contains($0.lowercased()) }) ?? true
                else { continue }
                Console.write(line.told(width, redactor, color.style(of: .output)))
            }
            guard follow else { break }
            // Nothing tells of a new line: each server is asked again.
            try await Task.sleep(for: .seconds(1))
        }
        if hasFailed { throw Ending.error.exitCode }
    }
}

/// The logs of one server, from where each was read last. A connection that was lost loses no line: the next
/// question begins where the last answer ended.
private struct FollowedLog {
    var request: LogRequest
    /// Lines of each log's last second, which the next answer has once more.
    private var shown: [Set<LogLine>]
    private(set) var isSilent = false

    init(request: LogRequest) {
        self.request = request
        shown = request.sources.map { _ in [] }
    }

    /// - Returns: lines that were not there before.
    mutating func take(_ answer: Reading<[[LogLine]]>, from node: NodeName) -> [LogLine] {
        let wasSilent = isSilent
        isSilent = answer.value == nil
        if let reason = answer.reason, !wasSilent {
            Console.complain(["retrying \(node): \(reason)"])
        }
        guard let logs = answer.value else { return [] }
        if wasSilent { Console.complain(["\(node) is reachable again; resuming its logs"]) }
        request.tail = nil
        var new: [LogLine] = []
        for (index, lines) in logs.enumerated() {
            new += lines.filter { !shown[index].contains($0) }
            guard let last = lines.last(where: { !$0.time.isEmpty }) else {
                shown[index].formUnion(lines)
                continue
            }
            request.sources[index].since = String(last.time.prefix(19)) + "Z"
            shown[index] = Set(lines.filter { $0.time.prefix(19) == last.time.prefix(19) })
        }
        return new
    }
}
