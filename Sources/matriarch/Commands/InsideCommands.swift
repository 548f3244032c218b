import Adapters
import ArgumentParser
import CShims
import Core
import Glibc
import LibSSH2

struct PsqlCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "psql",
        abstract: "Open psql on the leader, over SSH.",
        discussion: """
            Connects to the manifest's database as the superuser. Everything after -- is passed \
            to psql.

            The connection uses the member's local socket. Applications connect over the network \
            instead, and can verify the server if the manifest has `tls`; see `matriarch ca \
            --help`.

            Examples:

              matriarch psql cluster.yaml
              matriarch psql cluster.yaml --replica
              matriarch psql cluster.yaml -- -c 'select now()'
              matriarch psql cluster.yaml < migration.sql
              matriarch psql cluster.yaml -- -c 'copy film to stdout' > film.txt
            """)

    @OptionGroup var manifest: ManifestOptions

    @Flag(help: "Connect to a streaming replica, which is read-only.")
    var replica = false

    @Option(
        help: ArgumentHelp(
            "Connect to this member, whether it is the leader or a replica.", valueName: "member"),
        completion: ManifestNames.members.completion)
    var member: String?

    @Option(
        help: ArgumentHelp(
            "The database to connect to. Default: the manifest's database.", valueName: "name"))
    var database: String?

    @Argument(
        parsing: .postTerminator,
        help: ArgumentHelp("Options that are passed to psql.", valueName: "options"))
    var options: [String] = []

    func run() async throws {
        try await Conversation.run("psql", try manifest.onlyCluster().desired) { look in
            let database = database ?? look.topology.desired.postgres.database
            let program = ["env", "PGAPPNAME=\(Person.session)", "psql"]
            return try Conversation(
                program + ["-U", "postgres", "-d", database] + options, in: choose(look), of: look)
        }
    }

    private func choose(_ look: Look) throws(UnknownName) -> MemberName {
        if let member { return MemberName(member) }
        guard replica else { return try look.present() }
        guard let one = look.replicas.first else {
            throw UnknownName(text: "no replica is streaming; see matriarch status")
        }
        return one
    }
}

struct RunCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract: "Run a program in a container, over SSH.",
        discussion: """
            The program is attached to your terminal, if you have one. Redirected input and \
            output of any size are passed through unchanged. The command exits with the program's \
            exit code.

            Examples:

              matriarch run cluster.yaml postgres-2 -- bash
              matriarch run cluster.yaml etcd-1 -- etcdctl endpoint status
              matriarch run cluster.yaml postgres-2 -- pg_dump -U postgres shop > shop.sql
            """)

    @OptionGroup var manifest: ManifestOptions

    @Argument(
        help:
            "A member, component or service. Use NAME@NODE to select the container on one server.",
        completion: ManifestNames.containers.completion)
    var what: String

    @Argument(parsing: .postTerminator, help: "The program and its arguments.")
    var command: [String]

    func run() async throws {
        try await Conversation.run("run", try manifest.onlyCluster().desired) { look in
            let places = try look.places(called: what)
            guard let place = places.first, places.count == 1 else {
                let names = places.map { "\($0.service)@\($0.node)" }.joined(separator: ", ")
                throw UnknownName(
                    text: "\(what) has several containers; name one of \(names)")
            }
            let container = look.observed.nodes[place.node]?.value?.container(place.service)
            guard let container, container.state == .running else {
                throw UnknownName(text: "\(place) has no running container")
            }
            return Conversation(
                node: place.node, service: place.service, container: container.id, words: command)
        }
    }
}

/// A program that the user has named, joined to this process. Matriarch's own programs are streamed by `JobShell`.
private struct Conversation: Sendable {
    var node: NodeName
    var service: ServiceName
    /// Its id.
    var container: String
    var words: [String]

    /// - Parameter command: Matriarch's own, for the history.
    /// - Throws: the program's exit status, unless it is 0.
    static func run(
        _ command: String, _ desired: Desired, _ choose: (Look) throws -> Conversation
    ) async throws {
        let status: ExitStatus
        do {
            status = try await ActingSession.using(desired) { session in
                try await choose(session.reading.locate(desired)).hold(session, command, desired)
            }
        } catch let lost as NoAnswer {
            throw Failure(lost.text)
        }
        switch status {
        case .exited(0): return
        case .exited(let code): throw ExitCode(code)
        case .signalled(let name): throw Failure("the program was terminated by SIG\(name)")
        }
    }

    private func script(
        _ command: String, _ desired: Desired, hasTerminal: Bool
    ) throws(UnquotableText) -> Script {
        let record = CommandRecord(
            command, command == "run" ? words : [], in: service.rawValue, of: desired)
        return try ContainerExec.script(words, in: container, hasTerminal: hasTerminal)
            .noted(record, in: desired.project)
    }

    private func hold(
        _ session: ActingSession, _ command: String, _ desired: Desired
    ) async throws -> ExitStatus {
        let (nodes, node) = (session.programs, node)
        guard isatty(0) == 1, Console.isTerminal(.output) else {
            // What is piped in goes along; a terminal that nobody types at does not.
            return try await nodes.converse(
                try script(command, desired, hasTerminal: false), on: node,
                Streams(input: isatty(0) == 1 ? nil : 0))
        }
        let script = try script(command, desired, hasTerminal: true)
        let resized = SignalWatch(for: [SIGWINCH]) { _ in
            Task { await nodes.resize(Self.size, on: node) }
        }
        defer { resized.cancel() }
        // Each key goes there as it is, Ctrl-C too.
        var old = termios()
        _ = unsafe tcgetattr(0, &old)
        var raw = old
        unsafe cfmakeraw(&raw)
        _ = unsafe tcsetattr(0, TCSAFLUSH, &raw)
        defer { _ = unsafe tcsetattr(0, TCSAFLUSH, &old) }
        let ending = SignalWatch.lastAct(before: [SIGTERM, SIGHUP]) { [old] in
            var old = old
            _ = unsafe tcsetattr(0, TCSAFLUSH, &old)
        }
        defer { ending.cancel() }
        return try await nodes.converse(
            script, on: node,
            terminal: Terminal(kind: Console.variable("TERM") ?? "xterm", size: Self.size))
    }

    private static var size: TerminalSize {
        TerminalSize(
            columns: max(matriarch_terminal_columns(1), 20),
            rows: max(matriarch_terminal_rows(1), 5))
    }
}

extension Conversation {
    /// In the container of a member.
    init(_ words: [String], in member: MemberName, of look: Look) throws(UnknownName) {
        let program = try ContainerProgram(words, in: member, of: look)
        self.init(
            node: program.node, service: program.service, container: program.container, words: words
        )
    }
}
