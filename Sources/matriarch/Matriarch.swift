import ArgumentParser
import CShims
import Glibc
import Core

@main
struct Matriarch: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "matriarch",
        abstract: "Manage highly available PostgreSQL clusters from a manifest.",
        discussion: """
            Runs Patroni (Spilo), etcd, HAProxy and PgBouncer in Docker Compose, on servers that it \
            reaches over SSH.

            Examples:

              # Write a manifest for new servers, or for a cluster that already runs
              matriarch init root@db-1 root@db-2 root@db-3 -o cluster.yaml
              matriarch import root@db-1 -o cluster.yaml

              # Review and apply a change, then check the result
              matriarch plan cluster.yaml
              matriarch apply cluster.yaml
              matriarch status cluster.yaml

              # In a pipeline, review a plan in one job and apply it in the next
              matriarch plan cluster.yaml -o plan.json --detailed-exitcode
              matriarch show plan.json
              matriarch apply cluster.yaml --plan plan.json --yes

            You can omit the manifest if it is cluster.yaml in the current directory.

            Environment variables, in addition to those that a manifest names:

              MATRIARCH_SSH_PASSPHRASE   the passphrase of encrypted SSH key files
              MATRIARCH_ACTOR            the user name to record in the history
              MATRIARCH_COMMIT           the commit to record in the history
              MATRIARCH_LOG              a file that logs what ran on which server
              MATRIARCH_WEBHOOK          the URL to which watch posts notifications
              NO_COLOR=1, FORCE_COLOR=1  turn color off or on

            Exit codes:

              0   success, or nothing to do
              1   error, or something is down or could not be checked
              2   there are changes (plan --detailed-exitcode)
              3   refused: a blocker, a stale plan, an unaccepted hazard or a held lock
              4   apply stopped part-way
              64  usage error
            """,
        version: Version.text,
        groupedSubcommands: [
            CommandGroup(
                name: "Everyday",
                subcommands: [
                    InitCommand.self, ValidateCommand.self, PlanCommand.self, ApplyCommand.self,
                    StatusCommand.self, ConnectCommand.self, PsqlCommand.self, TopCommand.self,
                    LogsCommand.self, ExplainCommand.self, BackupCommand.self, RestoreCommand.self,
                ]),
            CommandGroup(
                name: "Setup",
                subcommands: [
                    ImportCommand.self, PrepareCommand.self, SecretsCommand.self,
                    MigrateCommand.self, CACommand.self, DestroyCommand.self,
                ]),
            CommandGroup(
                name: "Operation",
                subcommands: [
                    RunCommand.self, SwitchoverCommand.self, RestartCommand.self,
                    MaintainCommand.self, PauseCommand.self, ResumeCommand.self, StopCommand.self,
                    StartCommand.self, RenewCommand.self, UpgradeCommand.self, ImageCommand.self,
                ]),
            CommandGroup(
                name: "Checks",
                subcommands: [VerifyCommand.self, HistoryCommand.self, ReportCommand.self]),
            CommandGroup(
                name: "Repair",
                subcommands: [
                    RebuildCommand.self, RecoverCommand.self, PromoteCommand.self,
                    UnlockCommand.self,
                ]),
            CommandGroup(
                name: "Automation",
                subcommands: [
                    WatchCommand.self, ShowCommand.self, ObserveCommand.self, RenderCommand.self,
                ]),
            CommandGroup(
                name: "Other",
                subcommands: [SchemaCommand.self, CompletionsCommand.self, VersionCommand.self]),
        ])

    /// It never ends by `exit`. That frees what OpenSSL and others share, while a thread that still waits for a
    /// server may use it: the program would crash after its last word.
    static func main() async {
        protect()
        // The parser would look at every command for this.
        if [["-V"], ["--version"]].contains(CommandLine.arguments.dropFirst()) {
            Console.write(Version.text + "\n")
            _exit(0)
        }
        if CommandLine.arguments.count == 1 {
            Console.write(Help.introduction)
            _exit(0)
        }
        if CommandLine.arguments.dropFirst() == ["help", "--all"] {
            Console.write(Help.arranged(helpMessage()) + "\n")
            _exit(0)
        }
        let words = Aliases.resolve(Array(CommandLine.arguments.dropFirst()))
        do {
            try checkCommand(words)
            var command = try PresentManifest.parse(words)
            if var waiting = command as? any AsyncParsableCommand {
                try await waiting.run()
            } else {
                try command.run()
            }
        } catch let failure as Failure {
            Console.complain(ShownOnce.inThisCommand.withoutShownCauses(failure.lines))
            if failure.ending == .usage, !failure.lines.contains(where: { $0.contains("--help") }) {
                Console.write(Help.pointer(typing: words) + "\n", to: .errors)
            }
            _exit(failure.ending.rawValue)
        } catch {
            let code = exitCode(for: error)
            if code.isSuccess {
                let text = Help.shortened(Help.arranged(fullMessage(for: error)))
                if !text.isEmpty { Console.write(text.linesSafeForTerminal + "\n") }
            } else {
                Console.write(Help.message(for: error, typing: words), to: .errors)
            }
            _exit(code.rawValue)
        }
        _exit(0)
    }

    /// The names and aliases of the top-level commands.
    static var verbs: [String] { configuration.subcommands.flatMap(names) }

    /// The commands that take a manifest, in every spelling, with their subcommand if they have one: `backup list`.
    static let phrases: [String] = configuration.subcommands.flatMap { command -> [String] in
        let name = command._commandName
        guard !withoutManifest.contains(name) else { return [] }
        let kinds = command.configuration.subcommands.flatMap(names)
        return kinds.isEmpty ? names(of: command) : kinds.map { "\(name) \($0)" }
    }

    private static let withoutManifest: Set = [
        "completions", "explain", "import", "init", "schema", "show", "version",
    ]

    private static func names(of command: any ParsableCommand.Type) -> [String] {
        [command._commandName] + command.configuration.aliases
    }

    /// The leading words that name a command; empty if the first word names none.
    static func command(in words: [String]) -> [String] {
        var commands = configuration.subcommands
        var found: [String] = []
        for word in words {
            guard let next = commands.first(where: { names(of: $0).contains(word) }) else { break }
            found.append(word)
            commands = next.configuration.subcommands
        }
        return found
    }

    /// The parser would complain of too many arguments.
    private static func checkCommand(_ arguments: [String]) throws {
        let names = verbs
        // Shells ask for completions by an option of their own.
        if let option = arguments.first, option.hasPrefix("-"), !option.hasPrefix("---"),
            !["-h", "--help"].contains(option),
            let name = arguments.first(where: names.contains)
        {
            throw Failure(
                "options come after the command: matriarch \(name) … \(option)".safeForTerminal,
                ending: .usage)
        }
        guard let name = arguments.first, !name.hasPrefix("-"), !(names + ["help"]).contains(name)
        else { return }
        throw Failure(
            "there is no command \(name); ".safeForTerminal + OtherWords.advice(on: name, names),
            ending: .usage)
    }

    /// Secrets are in this process's memory and pass through files that it writes: nobody else may
    /// read either. A reader of our output that goes away is no reason to die.
    private static func protect() {
        matriarch_forbid_core_dumps()
        umask(0o077)
        _ = signal(SIGPIPE, SIG_IGN)
    }
}
