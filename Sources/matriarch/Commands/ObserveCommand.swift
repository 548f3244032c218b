import ArgumentParser
import Core

struct ObserveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "observe",
        abstract: "Save what the servers show, to plan against it offline.",
        discussion: """
            Needs no secrets and changes nothing. Texts that may hold secrets are saved as keyed \
            digests. With a digest Matriarch can check a value, but not read it. The file names \
            databases, and roles and applications with old transactions. Keep it as you keep other \
            facts about your servers.

              matriarch observe cluster.yaml -o seen.json
              matriarch plan cluster.yaml --observed seen.json

            Ends with 1 when a server could not be checked, after saving what the others show.
            """)

    @OptionGroup var manifest: ManifestOptions

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("Where to save it (standard output when not given).", valueName: "file"),
        completion: .file(extensions: ["json"]))
    var output = "-"

    func run() async throws {
        let desired = try manifest.onlyCluster().desired
        let observed = try await ReadingSession.using(desired) {
            // What a plan sees, so that one from the file says the same.
            await $0.planning(desired, nil, options: PlanOptions()).see([.activity])
        }
        let unseen = observed.nodes.sorted { $0.key < $1.key }.compactMap { node, reading in
            reading.reason.map { "\(node) could not be checked: \($0)".safeForTerminal }
        }
        // A good file is not given away for one that has nothing.
        guard unseen.count < observed.nodes.count else {
            throw Failure(unseen + ["nothing was saved, as no server could be checked"])
        }
        try LocalFile.write(
            try SavedObservationFile.text(of: observed, cluster: desired.name), to: output)
        guard unseen.isEmpty else { throw Failure(unseen) }
    }
}
