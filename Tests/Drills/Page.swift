import Foundation
import TestProcesses
import Testing

/// A page of docs/ that is read at 3 a.m. Tests type its commands as they stand there.
final class Page {
    /// What shows a plan and asks first.
    private static let acting: Set = [
        "apply", "switchover", "restart", "rebuild", "maintain", "pause", "resume", "stop", "start",
        "recover", "restore", "upgrade",
    ]

    private let text: String
    /// Lines of code that belong together.
    private let blocks: [String]
    /// Matriarch's, in the page's order: in lines of code, and between backticks.
    let commands: [String]
    /// Those that nobody has typed yet.
    private(set) var untyped: Set<String>
    /// What `cluster.yaml` stands for.
    let manifest: String

    init(_ names: String..., for manifest: Manifest) throws {
        text = try names.map(Manual.text).joined(separator: "\n")
        self.manifest = try manifest.write()
        blocks = text.components(separatedBy: "\n\n").filter { $0.hasPrefix("    ") }
            .map { String($0.dropFirst(4)).replacing("\n    ", with: "\n") }
        commands = Self.commands(in: text)
        untyped = Set(commands)
        try? FileManager.default.removeItem(at: Self.folder)
        try FileManager.default.createDirectory(
            at: Self.folder, withIntermediateDirectories: true)
    }

    /// The commands between `heading`, such as `## clock-skew`, and the next heading.
    func commands(under heading: String) throws -> [String] {
        let start = try #require(text.firstRange(of: "\n\(heading)\n"), "no heading \(heading)")
        return Self.commands(in: text[start.upperBound...].components(separatedBy: "\n#")[0])
    }

    private static func commands(in text: String) -> [String] {
        text.split(separator: "\n").flatMap { line in
            if line.hasPrefix("    matriarch ") {
                // What is said of it comes after some blanks.
                return [String(line.dropFirst(4)).components(separatedBy: "    ")[0]]
            }
            return line.split(separator: "`", omittingEmptySubsequences: false)
                .filter { $0.hasPrefix("matriarch ") && $0.contains("cluster.yaml") }
                .map(String.init)
        }
    }

    /// Where they are typed.
    private static let folder = Repository.state.appending(path: "page")

    /// The lines of code that begin so.
    func block(_ start: String) throws -> String {
        try #require(blocks.first { $0.hasPrefix(start) }, "the page has no lines «\(start)»")
    }

    static func acts(_ command: String) -> Bool {
        let words = command.split(separator: " ").map(String.init)
        return acting.contains(words[1])
            || words[1] == "migrate" && !["check", "status"].contains(words[2])
    }

    /// - Parameters:
    ///   - command: as it stands on the page.
    ///   - changes: what a person types in place of the page's examples.
    ///   - isAsked: a person at a terminal answers one question with yes.
    ///   - input: what is typed into the program that the command starts.
    ///   - keys: lines that a person types into it at a terminal, each at a prompt.
    ///   - status: how it ends.
    /// - Returns: what it printed.
    @discardableResult
    func type(
        _ command: String, _ changes: [String: String] = [:], isAsked: Bool = false,
        input: String = "", keys: [String] = [], ends status: Int32 = 0
    ) throws -> String {
        let isSample = blocks.contains { $0.split(separator: "\n").first == "$ \(command)" }
        try #require(isSample || commands.contains(command), "the page has no «\(command)»")
        untyped.remove(command)
        let consent = Self.acts(command) && !isAsked ? " --yes" : ""
        var line = changes.reduce(command) { $0.replacing($1.key, with: $1.value) }
            .replacing("matriarch ", with: "exec \(Repository.program) ")
            .replacing("cluster.yaml", with: manifest + consent)
        var environment = ProcessInfo.processInfo.environment.merging(try Lab.secrets()) { $1 }
        if isAsked {
            environment["LINE"] = line
            line = #"exec script -qec "$LINE" /dev/null"#
        }
        if !keys.isEmpty {
            (environment["LINE"], environment["KEYS"]) = (line, keys.joined(separator: "\n"))
            line = #"""
                seen=$(mktemp)
                printf '%s\n' "$KEYS" | while IFS= read -r key; do
                    until tail -c 2 "$seen" | grep -q '[#:] '; do sleep 0.2; done
                    printf '%s\n' "$key"
                    sleep 2
                done | script -qefc "$LINE" "$seen"
                status=$?
                rm "$seen"
                exit $status
                """#
        }
        let child = try Running(
            ["sh", "-c", "cd \(Self.folder.path) && \(line)"], environment: environment,
            input: Data((isAsked ? "yes\n" : input).utf8), limit: .seconds(1800))
        if command.contains("--watch") || command.hasSuffix(" -f") {
            _ = child.firstOutput()
            kill(child.id, SIGINT)
            #expect(!child.end().output.isEmpty, "\(command)")
            return ""
        }
        let outcome = child.end()
        #expect(outcome.status == status, "\(command): \(outcome.text.suffix(3000))")
        return outcome.output
    }
}
