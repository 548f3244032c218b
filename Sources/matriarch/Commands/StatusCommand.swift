import ArgumentParser
import Core

struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show how a cluster is: who leads, who follows, and what needs attention.",
        discussion: """
            Asks every server at once. Needs no secret and changes nothing.

              matriarch status cluster.yaml
              matriarch status cluster.yaml --watch
              matriarch status clusters/                         one line for each cluster
              matriarch status cluster.yaml --format prometheus  for a textfile

            Ends with 1 when something is down, could not be checked, or needs somebody now. \
            Else it ends with 0, also when something needs attention soon. For Prometheus the \
            metrics say so, and it always ends with 0.
            """)

    enum Format: String, ExpressibleByArgument, CaseIterable { case text, json, prometheus }

    @OptionGroup var manifest: ManifestOptions
    @OptionGroup var color: ColorOptions

    @Option(help: "How to print it: for a person, a program, a monitor.")
    var format = Format.text

    @Flag(help: "Also show load, memory, disks and open connections. Takes some seconds.")
    var detailed = false

    @Flag(help: "Look again every two seconds, until Ctrl-C. Changes are highlighted.")
    var watch = false

    func validate() throws {
        if watch, format != .text {
            throw ValidationError("--watch works only with --format text")
        }
        if detailed, format == .prometheus {
            throw ValidationError(
                "--detailed does not work with --format prometheus: use"
                    + " node_exporter for that")
        }
    }

    func run() async throws {
        let entries = try manifest.clusters()
        var sessions: [ReadingSession] = []
        for entry in entries { sessions.append(try ReadingSession.open(entry.desired)) }
        if watch, !Console.isTerminal(.output) {
            Console.complain(["looking again every two seconds, until somebody ends it"])
        }
        var screen = Screen()
        while true {
            let (isDetailed, style) = (detailed, watch ? .plain : color.style(of: .output))
            let results = await Fleet.map(Array(zip(entries, sessions))) { entry, session in
                try await Self.look(entry.desired, session, isDetailed: isDetailed, style)
            }
            let found = results.successes()
            let text = text(found, style)
            guard watch else {
                format == .text ? Console.show(manifest.typed(text)) : Console.write(text)
                for session in sessions { await session.close() }
                try results.throwFailures()
                guard format == .prometheus || found.allSatisfy(\.status.isHealthy) else {
                    throw Ending.error.exitCode
                }
                return
            }
            let failures = Failure(results.failures()).lines.map { $0 + "\n" }
            Console.write(
                screen.next(manifest.typed(text) + failures.joined(), color.style(of: .output)))
            try await Task.sleep(for: .seconds(2))
        }
    }

    private struct Found: Sendable {
        var status: ClusterStatus
        var servers: [NodeName: Reading<ServerUse>] = [:]
        /// How busy they are.
        var use = ""
    }

    private func text(_ found: [Found], _ style: Style) -> String {
        switch format {
        case .text:
            found.count == 1
                ? found.map { $0.status.text(style) + $0.use }.joined()
                : found.map { $0.status.line(style) + $0.use }.joined()
        case .json:
            JSONValue.array(found.map { $0.status.json(with: $0.servers) }).prettyText
        case .prometheus: ClusterStatus.metrics(found.map(\.status))
        }
    }

    private static func look(
        _ desired: Desired, _ session: ReadingSession, isDetailed: Bool, _ style: Style
    ) async throws -> Found {
        let look = try await session.look(
            at: desired, asking: [.applies], withCosts: false)
        let servers = isDetailed ? await session.use(look) : [:]
        return Found(
            status: ClusterStatus(look), servers: servers,
            use: isDetailed ? ServerUse.text(servers, look, style) : "")
    }
}

extension ReadingSession {
    /// What each server that was seen is busy with.
    fileprivate func use(_ look: Look) async -> [NodeName: Reading<ServerUse>] {
        let members = look.membersThatRun
        let seen = look.topology.desired.nodes.map(\.name).filter { !look.unseen.contains($0) }
        return await nodes.ask(seen) { node in
            let own = members.filter { $0.value.node == node }
            return ServerUse.question(on: node, own.mapValues { $0.container })
        }
    }
}

/// A screen that is drawn anew in place. What changed stands out, but for numbers that always move.
private struct Screen {
    private var last: Set<String>?

    mutating func next(_ text: String, _ style: Style) -> String {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let words = lines.map { line in
            line.split(separator: " ").filter { !($0.first?.isNumber ?? true) }
                .joined(separator: " ")
        }
        let before = last
        last = Set(words)
        guard Console.isTerminal(.output) else { return text }
        let shown = zip(lines, words).map { line, words in
            before?.contains(words) == false ? style.standingOut(line) : line
        }
        return "\u{1b}[H\u{1b}[J" + shown.joined(separator: "\n")
    }
}
