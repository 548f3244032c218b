import ArgumentParser
@testable import Core
import Foundation
import TestProcesses
import Testing

@testable import matriarch

@Suite("Help, usage errors and aliases", .ownThreads)
struct HelpTests {
    private static let commands = Matriarch.configuration.subcommands.flatMap {
        [$0] + $0.configuration.subcommands
    }

    @Test("the commands are on the first screen, and exit codes and variables follow them")
    func firstScreen() throws {
        let lines = try Program.run("--help").output.components(separatedBy: "\n")
        let first = try #require(lines.firstIndex(of: "EVERYDAY SUBCOMMANDS:"))
        #expect(first < 15)
        #expect(try #require(lines.firstIndex(of: "Exit codes:")) > first)
        #expect(lines.allSatisfy { $0.count < 80 })
    }

    @Test("the help names every command, and describes the rare ones on request")
    func rareCommands() throws {
        let (short, long) = try (Program.run("--help").output, Program.run("help", "--all").output)
        let words = short.split(whereSeparator: \.isWhitespace).map { $0.replacing(",", with: "") }
        for name in Matriarch.configuration.subcommands.map({ $0._commandName }) {
            #expect(words.contains(name[...]) && long.contains("\n  \(name)"), "\(name)")
        }
        #expect(!short.contains("\n  switchover ") && short.contains("\n  apply "))
    }

    @Test("every command has examples, and no indented line is wider than 79 columns")
    func examples() {
        for command in Self.commands + [Matriarch.self] {
            let text = command.configuration.discussion
            #expect(text.contains("Examples:\n\n  "), "\(command._commandName)")
            for line in text.split(separator: "\n") where line.hasPrefix(" ") {
                #expect(line.count < 80, "\(line)")
            }
        }
    }

    @Test("every example that is a plain command line can be parsed")
    func examplesParse() {
        let lines = Self.commands.flatMap { $0.configuration.discussion.split(separator: "\n") }
        for line in lines where line.hasPrefix("  matriarch ") && !line.contains("'") {
            let words = line.split(separator: " ").dropFirst().prefix { $0 != ">" && $0 != "<" }
            #expect(throws: Never.self, "\(line)") {
                _ = try Matriarch.parseAsRoot(words.map(String.init))
            }
        }
    }

    @Test("a usage error has the style of other errors, and points to the command's help")
    func usageError() throws {
        let outcome = try Program.run("backup", "list", "--frobnicate")
        #expect(outcome.status == 64)
        #expect(
            outcome.errors == """
                matriarch: unknown option '--frobnicate'
                Run 'matriarch backup list --help' for usage.

                """)
    }

    @Test(
        "the spellings of other tools reach the manifest",
        arguments: [
            "ca M", "backup create M", "backup ls M", "plan -f M",
            "-f M plan", "backup ls --file=M", "apply M --auto-approve", "logs M -f --since 1d",
        ])
    func aliases(line: String) throws {
        let path = "/nonexistent/shop.yaml"
        let outcome = try Program.shell("exec \"$0\" \(line.replacing("M", with: path))")
        #expect(outcome.errors == "matriarch: \(path): cannot be read: No such file or directory\n")
    }

    @Test(
        "-f is left alone where it does not name a manifest",
        arguments: [
            "logs -f a.yaml", "psql -f a.sql", "run a.yaml etcd -- cat -f b.yaml", "init -f a.yaml",
            "plan -f",
        ])
    func otherFiles(line: String) {
        let words = line.split(separator: " ").map(String.init)
        #expect(Aliases.resolve(words) == words)
    }

    @Test("advice gets the manifest only in commands that take one")
    func advice() throws {
        let options = try ManifestOptions.parse(["a.yaml"])
        #expect(
            options.typed("matriarch ca; matriarch explain x; matriarch cannot")
                == "matriarch ca a.yaml; matriarch explain x; matriarch cannot")
    }

    @Test("a note is shown once for each cluster, however often the command plans")
    func notes() {
        let shown = ShownOnce()
        var plan = Plan(cluster: "shop")
        plan.notes = [.undeclared(object: "postgres-9", what: "a member")]
        #expect(shown.withNewNotes(plan).notes == plan.notes)
        #expect(shown.withNewNotes(plan).notes == [])
        plan.cluster = "crm"
        #expect(shown.withNewNotes(plan).notes == plan.notes)
    }
}
