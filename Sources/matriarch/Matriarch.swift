import ArgumentParser
import CShims
import Glibc
import Core

@main
struct Matriarch: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "matriarch",
        abstract: "Keeps highly available PostgreSQL clusters as a manifest declares them.",
        discussion: """
            For Patroni (Spilo) with etcd, HAProxy and Supabase in docker compose on plain \
            servers that are reached by SSH. In its own folder, cluster.yaml need not be typed. \
            Every day:

              matriarch validate cluster.yaml   every problem of the manifest at once
              matriarch plan cluster.yaml       what would change, and why
              matriarch apply cluster.yaml      shows the plan, asks, does exactly that
              matriarch status cluster.yaml     who leads, who follows, what to see to

            To write the manifest of new servers, or of a cluster that runs already:

              matriarch init root@SERVER root@SERVER root@SERVER
              matriarch import root@SERVER

            When something is wrong. Commands that change something show their plan and ask \
            first, as apply does:

              matriarch verify cluster.yaml            does everything work?
              matriarch status cluster.yaml --detailed load, memory, disks, connections
              matriarch logs cluster.yaml --errors     all logs, merged by time
              matriarch psql cluster.yaml              open psql on the leader
              matriarch switchover cluster.yaml        hand the lead to another member
              matriarch restart cluster.yaml haproxy   restart members or services
              matriarch rebuild cluster.yaml MEMBER    copy a replica's data anew
              matriarch maintain cluster.yaml NODE     make a server safe to reboot
              matriarch stop cluster.yaml              stop the whole cluster; see also start
              matriarch recover cluster.yaml           split brain, lost quorum, no leader

            In a pipeline, review the plan in one job and apply that very plan in the next:

              matriarch plan cluster.yaml -o plan.json --detailed-exitcode
              matriarch show plan.json
              matriarch apply cluster.yaml --plan plan.json --yes

            Or let a controller go on looking, and apply what a policy allows:

              matriarch watch clusters/ --policy policy.yaml

            A manifest that nobody has reviewed yet, as in a pull request, may name harmful \
            commands and files. To plan without them:

              matriarch plan cluster.yaml --without-secrets

            Two applies never overlap, because a running apply locks every server. See also:

              matriarch history cluster.yaml    what was applied, by whom, how it ended
              matriarch unlock cluster.yaml     for an apply that hangs and keeps its lock

            Environment variables, besides those that a manifest names:

              MATRIARCH_SSH_PASSPHRASE           passphrase of encrypted key files
              MATRIARCH_ACTOR, MATRIARCH_COMMIT  who applies, and which commit, for the history
              MATRIARCH_LOG                      a file for a log of what ran on which server
              MATRIARCH_WEBHOOK                  the address that watch tells of news
              NO_COLOR=1, FORCE_COLOR=1          turn colour off, and on

            Exit codes:

              0   done, or nothing to do
              1   error, or something is down or could not be checked
              2   there are changes (plan --detailed-exitcode)
              3   refused: something in the way, a stale plan, a hazard, a lock
              4   apply stopped part-way
              64  wrong usage
            """,
        version: Version.text,
        subcommands: [
            InitCommand.self, PrepareCommand.self, ImportCommand.self, ValidateCommand.self,
            PlanCommand.self,
            ShowCommand.self, ApplyCommand.self, WatchCommand.self,
            StatusCommand.self, VerifyCommand.self, LogsCommand.self, HistoryCommand.self,
            PsqlCommand.self, RunCommand.self,
            SwitchoverCommand.self, RestartCommand.self, RebuildCommand.self, PauseCommand.self,
            ResumeCommand.self, MaintainCommand.self, StopCommand.self, StartCommand.self,
            RecoverCommand.self, BackupCommand.self, RestoreCommand.self,
            AuthorityCommand.self, UnlockCommand.self, ReportCommand.self, ObserveCommand.self,
            RenderCommand.self,
            SchemaCommand.self, CompletionsCommand.self, VersionCommand.self,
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
            Console.write(beginning)
            _exit(0)
        }
        do {
            try checkCommand()
            var command = try PresentManifest.parse(Array(CommandLine.arguments.dropFirst()))
            if var waiting = command as? any AsyncParsableCommand {
                try await waiting.run()
            } else {
                try command.run()
            }
        } catch let failure as Failure {
            Console.complain(failure.lines)
            _exit(failure.ending.rawValue)
        } catch {
            let code = exitCode(for: error)
            var text = fullMessage(for: error)
            if !code.isSuccess,
                let advice = OtherWords.advice(
                    on: text, typing: Array(CommandLine.arguments.dropFirst()))
            {
                text += "\n\(advice)"
            }
            if !text.isEmpty {
                // It quotes arguments.
                Console.write(
                    text.linesSafeForTerminal + "\n", to: code.isSuccess ? .output : .errors)
            }
            _exit(code.rawValue)
        }
        _exit(0)
    }

    /// The whole help is longer than a terminal: of it only what one needs every day.
    private static var beginning: String {
        let parts = configuration.discussion.split(separator: "\n\n").prefix(2)
        return "\(parts.joined(separator: "\n\n"))\n\nAll commands: matriarch --help\n"
    }

    static var verbs: [String] {
        configuration.subcommands.compactMap { $0.configuration.commandName }
    }

    /// Each with its kind where it has several: `backup list`.
    static var phrases: [String] {
        configuration.subcommands.flatMap { command -> [String] in
            let kinds = command.configuration.subcommands.map { $0._commandName }
            let name = command._commandName
            return kinds.isEmpty ? [name] : kinds.map { "\(name) \($0)" }
        }
    }

    /// The parser would complain of too many arguments.
    private static func checkCommand() throws {
        let (names, arguments) = (verbs, CommandLine.arguments.dropFirst())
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
