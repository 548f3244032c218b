import Adapters
import ArgumentParser
import Core

struct ShowCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Print a saved plan.",
        discussion: """
            Reads only the file and connects to no server.

            Examples:

              matriarch show plan.json

              # Format the plan as a comment for a pull request
              matriarch show plan.json --format markdown
            """)

    @Argument(help: "A plan that was saved with plan -o.", completion: .file(extensions: ["json"]))
    var plan: String

    @Option(help: "The output format.")
    var format = PlanFormat.text

    @OptionGroup var color: ColorOptions

    func run() throws {
        let (plans, unplanned) = try LocalFile.read(plan) { text throws(UnreadableFile) in
            (try PlanReport.all(json: text), Unplanned.all(json: text))
        }
        format.print(plans, unplanned, style: color.style(of: .output))
        guard unplanned.isEmpty else { throw Failure(unplanned.flatMap(\.lines)) }
    }
}

struct VersionCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version",
        abstract: "Print the version.",
        discussion: """
            Examples:

              matriarch version
              matriarch version --libraries
            """)

    @Flag(help: "Also print the versions of libcurl, libssh2, libyaml and OpenSSL.")
    var libraries = false

    func run() { Console.write("matriarch \(Version.text)\n" + (libraries ? Libraries.text : "")) }
}

struct SchemaCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "schema",
        abstract: "Print the manifest's JSON Schema, for editors.",
        discussion: """
            To use the schema with yaml-language-server (VS Code, Neovim, Helix), save it next to \
            the manifest, and begin the manifest with this line:

              # yaml-language-server: $schema=matriarch.schema.json

            Examples:

              matriarch schema > matriarch.schema.json
            """)

    func run() { Console.write(ManifestSchema.text) }
}

struct CompletionsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "completions",
        abstract: "Print a shell completion script.",
        discussion: """
            Examples:

              # bash: add this line to ~/.bashrc
              eval "$(matriarch completions bash)"

              # zsh: run once
              matriarch completions zsh > "${fpath[1]}/_matriarch"

              # fish: run once
              matriarch completions fish > ~/.config/fish/completions/matriarch.fish
            """)

    enum Shell: String, ExpressibleByArgument, CaseIterable { case bash, zsh, fish }
    @Argument(help: "The shell.") var shell: Shell

    func run() {
        let known: CompletionShell =
            switch shell {
            case .bash: .bash
            case .zsh: .zsh
            case .fish: .fish
            }
        Console.write(Matriarch.completionScript(for: known) + "\n")
    }
}
