import ArgumentParser
import Core

struct ObserveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "observe",
        abstract: "Save the servers' state for offline planning.",
        discussion: """
            No secrets are needed, and nothing is changed. Values that may contain secrets are \
            saved as keyed digests, which let Matriarch compare a value but not read it. The file \
            contains the names of roles and databases, and of applications that have long-running \
            transactions. Protect it like other information about your servers.

            The file covers ordinary edits of the manifest, but not a new server, a new data \
            directory, another compose project or a major upgrade. A plan from it assumes that a \
            new server is empty, and names everything else that it could not compare.

            If a server could not be checked, the state of the other servers is saved, and the \
            command exits with 1.

            Examples:

              matriarch observe cluster.yaml -o seen.json
              matriarch plan cluster.yaml --observed seen.json
            """)

    @OptionGroup var manifest: ManifestOptions

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("The file to write, or - for standard output.", valueName: "file"),
        completion: .file(extensions: ["json"]))
    var output = "-"

    func run() async throws {
        let desired = try manifest.onlyCluster().desired
        let observed = try await ReadingSession.using(desired) {
            await $0.planning(desired, nil, options: PlanOptions()).see([.anyEdit])
        }
        let unseen = observed.nodes.sorted { $0.key < $1.key }.compactMap { node, reading in
            reading.reason.map { "\(node) could not be checked: \($0)".safeForTerminal }
        }
        // A good file is not given away for one that has nothing.
        guard unseen.count < observed.nodes.count else {
            throw Failure(unseen + ["nothing was saved, because no server could be checked"])
        }
        try LocalFile.write(
            try SavedObservationFile.text(of: observed, for: desired), to: output)
        guard unseen.isEmpty else { throw Failure(unseen) }
    }
}
