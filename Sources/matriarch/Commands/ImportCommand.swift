import ArgumentParser
import Core

struct ImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Write a manifest for a cluster that already runs.",
        discussion: """
            Works with any Patroni cluster that runs in Docker Compose, and changes nothing on \
            the servers. One server is enough: the others are discovered through Patroni and \
            etcd, and you are asked before Matriarch connects to them.

            Values that may be secret are not written to the manifest. Instead, the command \
            prints shell commands that read them from the servers. It also lists the settings \
            that were written as plain text; review those before you commit the file. \
            Finally, it plans the manifest and reports any blockers.

            Examples:

              matriarch import root@203.0.113.11 -o cluster.yaml
              matriarch plan cluster.yaml

              # Name a server whose SSH address differs from its address in the cluster
              matriarch import root@203.0.113.11 --node root@203.0.113.12
            """)

    @Argument(
        help: ArgumentHelp("One server of the cluster, as USER@ADDRESS.", valueName: "server"))
    var server: String

    @Option(
        help: ArgumentHelp("Another server of the cluster. May be repeated.", valueName: "server"))
    var node: [String] = []

    @Option(
        help: ArgumentHelp(
            "The compose project to import, if several projects run Patroni.", valueName: "name"))
    var project: String?

    @Flag(name: Aliases.yes, help: "Connect to all discovered servers without asking.")
    var yes = false

    @OptionGroup var options: NewManifestOptions

    func run() async throws {
        try options.checkOutput()
        let servers = try options.servers([server] + node)
        var search = ClusterSearch(at: servers, project: project)
        var observed: Observed
        do {
            observed = try await search.run(look: ReadingSession.sight, agree: agree).observed
        } catch let problem as ImportProblem {
            throw Failure(problem.text.safeForTerminal)
        }
        let known = search.known
        let names = try await ReadingSession.using(known) { session -> Reading<[String]> in
            guard let question = known.databaseNames(observed) else {
                return .unreachable("no member is running")
            }
            return await session.nodes.ask(question)
        }
        guard let databases = names.value else {
            let reason = observed.redactor().redact(names.reason ?? "").safeForTerminal
            throw Failure([
                "nothing was written, because the databases could not be listed: \(reason)",
                "Check that the user postgres can query the leader in its container, and import again.",
            ])
        }
        if !databases.isEmpty, let question = known.catalog(of: databases, observed) {
            observed.catalog = try await ReadingSession.using(known) {
                await $0.nodes.ask(question)
            }
        }
        let manifest = ImportedManifest(of: known, observed, databases: databases)
        guard manifest.problems.isEmpty else {
            tellNotes(of: manifest, known)
            throw Failure(
                ["nothing was written, because the imported manifest could not be planned:"]
                    + manifest.problems)
        }
        let filesText = try writeFiles(of: manifest)
        try LocalFile.write(manifest.text, to: options.output)
        tellNotes(of: manifest, known)
        Console.write(filesText, to: .errors)
        tellTexts(of: manifest)
        tellSecrets(of: manifest)
        await tellBlockers(of: manifest)
        options.tellNext()
    }

    /// Plans the manifest on a new observation, because a plan reads more than the search does.
    private func tellBlockers(of manifest: ImportedManifest) async {
        guard let desired = manifest.desired else { return }
        do {
            let look = try await ReadingSession.using(desired) { session in
                try await session.look(at: desired)
            }
            Console.show(ImportText.blockers(of: look.plan), on: .errors)
        } catch {
            Console.warn(["the manifest could not be planned, so it may still have blockers"])
        }
    }

    /// Writes the files that belong beside the manifest. Where that goes to standard output, they are only shown.
    /// - Returns: what to tell the user about them.
    private func writeFiles(of manifest: ImportedManifest) throws(Failure) -> String {
        let output = options.output
        let directory = output.lastIndex(of: "/").map { String(output[...$0]) } ?? ""
        var text = ""
        for (name, content) in manifest.files.sorted(by: { $0.key < $1.key }) {
            guard output != "-", !LocalFile.isSpecial(output) else {
                text += "\nSave this as \(name.safeForTerminal) next to the manifest:\n\n\(content)"
                continue
            }
            let path = directory + name
            if !LocalFile.isFile(path) {
                try LocalFile.write(content, to: path)
            } else if try LocalFile.read(path) != Array(content.utf8) {
                throw Failure(
                    "\(path.safeForTerminal) already exists with different content, so no"
                        + " manifest was written. Move that file away, then import again",
                    ending: .refused)
            }
            text += "\nThe manifest needs \(path.safeForTerminal), which was written next to it.\n"
        }
        return text
    }

    private func agree(to others: [ClusterSearch.Other]) throws {
        let list = others.map { other in
            let members = Set(other.members).sorted().joined(separator: ", ")
            return "  \(other.address)" + (members.isEmpty ? "" : " (\(members))").safeForTerminal
        }
        Console.write(
            "The cluster also runs on\n\(list.joined(separator: "\n"))\n", to: .errors)
        if yes { return }
        try Console.confirm(
            "Connect to them too? Type yes: ",
            advice: "Use --yes to connect to them, or name each with --node",
            orElse: "nothing was written, because a manifest must list all servers of its cluster")
    }

    /// S14: a line is a line of ours. What a server says never makes one, beside commands to paste.
    private func tellNotes(of manifest: ImportedManifest, _ known: Desired) {
        let parts = [
            plural(known.nodes.count, "server"),
            plural(known.postgres.members.count, "PostgreSQL member"),
            plural(known.etcd.members.count, "etcd member"),
        ].joined(separator: ", ")
        var text = "\(known.name.rawValue.safeForTerminal): \(parts).\n"
        if !manifest.notes.isEmpty {
            text += "\n" + manifest.notes.map { "- \($0.safeForTerminal)\n" }.joined()
        }
        Console.show(text, on: .errors)
    }

    private func tellTexts(of manifest: ImportedManifest) {
        guard !manifest.texts.isEmpty else { return }
        let list = manifest.texts.map { "- \($0.safeForTerminal)\n" }.joined()
        Console.show(
            "\nThese settings were written to the manifest as plain text. Review them"
                + " before you commit the file, and move any secret to `secrets`.\n\n\(list)",
            on: .errors)
    }

    private func tellSecrets(of manifest: ImportedManifest) {
        guard !manifest.exports.isEmpty else { return }
        // They are to be copied, each in one piece.
        Console.write(
            "\nThe cluster's secrets are on the servers. These commands read them from"
                + " there, and work until the containers are recreated:\n\n"
                + manifest.exports.map { "  \($0.safeForTerminal)\n" }.joined(), to: .errors)
    }
}

/// For commands that write a manifest.
struct NewManifestOptions: ParsableArguments {
    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "The file to write, or - for standard output.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml"]))
    var output = "-"

    @Flag(help: "Use sudo -n on the servers, for a user who cannot run docker without it.")
    var sudo = false

    /// A manifest that somebody wrote is not given away.
    func checkOutput() throws(Failure) {
        guard output != "-", LocalFile.isFile(output) else { return }
        throw Failure(
            "\(output.safeForTerminal) already exists; choose another file name", ending: .refused)
    }

    func servers(_ logins: [String]) throws(Failure) -> [Node] {
        var nodes: [Node] = []
        for login in logins {
            guard let node = Node(login: login, sudo: sudo) else {
                throw Failure(
                    "\(login.safeForTerminal) is not a server address. Write"
                        + " USER@ADDRESS, as you would for ssh",
                    ending: .usage)
            }
            nodes.append(node)
        }
        return nodes
    }

    func tellNext(_ command: String = "plan") {
        let file = output == "-" ? "FILE" : output
        Console.write("\nNext: matriarch \(command) \(file.safeForTerminal)\n", to: .errors)
    }
}

extension ReadingSession {
    /// One look at servers that no manifest has yet.
    static func sight(of known: Desired) async throws -> ClusterSearch.Sight {
        try await using(known) { session in
            async let facts = session.nodes.ask(known.nodes.map(\.name)) {
                ServerFacts.question(on: $0)
            }
            // Patroni forgets a member that is down, and never who led.
            let observed = await session.observer(of: known).observe([.terms])
            return ClusterSearch.Sight(
                observed: observed, facts: await facts.compactMapValues(\.value))
        }
    }
}
