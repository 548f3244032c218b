import ArgumentParser
import Core

struct RenderCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "render",
        abstract: "Print the files that apply would write on servers.",
        discussion: """
            Reads only the manifest and connects to no server. Each secret is shown as \
            (sensitive). Members that are not pinned to a server are placed as they would be on \
            empty servers. With --observed, they stay where they were observed.

            With --merged, prints the manifest itself, with everything that it inherits through \
            extends.

            Examples:

              matriarch render cluster.yaml
              matriarch render cluster.yaml --node db-1 --observed seen.json
              matriarch render staging.yaml --merged
            """)

    @OptionGroup var manifest: ManifestOptions

    @Option(
        help: ArgumentHelp("Print only the files of this node.", valueName: "name"),
        completion: ManifestNames.nodes.completion)
    var node: String?

    @Option(
        help: ArgumentHelp(
            "A saved observation, which determines where the members are placed.", valueName: "file"
        ),
        completion: .file(extensions: ["json"]))
    var observed: String?

    @Flag(
        help: "Print the manifest with everything that it inherits, instead of the servers' files.")
    var merged = false

    func validate() throws {
        guard !merged || node == nil && observed == nil else {
            throw ValidationError("--merged cannot be used with --node or --observed")
        }
    }

    func run() throws {
        if merged {
            return Console.write(
                try manifest.clusters().map(\.mergedText).joined(separator: "---\n"))
        }
        let desired = try manifest.onlyCluster().desired
        let nodes = desired.nodes.map(\.name)
        if let node, !nodes.contains(NodeName(node)) {
            let known = nodes.map(\.rawValue).joined(separator: ", ")
            throw Failure("no node is named \(node.safeForTerminal); the manifest has \(known)")
        }
        let seen = try observed.map(SavedObservationFile.read)?.observed ?? Observed.empty(nodes)
        let topology = Topology(placing: desired, asSeenIn: seen)
        let blueprint: Blueprint
        do throws(BlueprintError) {
            blueprint = try Blueprint(topology: topology, secrets: placeholders(desired))
        } catch {
            throw Failure(error.problems.map { "\(desired.name): \($0)".safeForTerminal })
        }
        if observed == nil, Console.isTerminal(.output) {
            Console.complain([
                manifest.typed(
                    "these are the files for empty servers. For servers that already run"
                        + " the cluster, first save their state (matriarch observe -o"
                        + " seen.json), then add --observed seen.json")
            ])
        }
        for name in nodes where node == nil || node == name.rawValue {
            for file in blueprint.files[name].map({ $0 + [SecretReferences(desired).file] }) ?? [] {
                let mode = String(file.mode, radix: 8)
                Console.write(
                    "# \(name):\(desired.project.directory)/\(file.path) (mode \(mode))\n"
                        + file.content.reveal() + "\n")
            }
        }
    }

    /// Instead of the values, which this command never learns.
    private func placeholders(_ desired: Desired) -> Secrets {
        let postgres = desired.postgres
        let names = Set(desired.secrets.keys).union(Secrets.made(for: desired))
            .union([postgres.superuserSecret, postgres.replicationSecret])
        return Secrets(Dictionary(uniqueKeysWithValues: names.map { ($0, Secret("(sensitive)")) }))
    }
}

extension ManifestFiles.Entry {
    fileprivate var mergedText: String {
        let bases = BaseFiles(of: file, bytes)
        return ManifestDecoder.mergedText(
            of: desired.name, in: bases.own, file: file, bases: bases.read) ?? ""
    }
}
