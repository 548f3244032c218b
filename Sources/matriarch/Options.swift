import Adapters
import ArgumentParser
import Core

struct ManifestOptions: ParsableArguments {
    @Argument(
        help: ArgumentHelp(
            """
            The manifest: a .yaml file, or a directory of such files. It can also be given as \
            --file or -f (in logs, -f means --follow). Default: cluster.yaml in the current \
            directory.
            """,
            valueName: "manifest"), completion: .file(extensions: ["yaml", "yml"]))
    var named: String?
    var manifest: String { named ?? PresentManifest.name }

    @Option(
        help: ArgumentHelp("Use only this cluster from the manifest.", valueName: "name"),
        completion: ManifestNames.clusters.completion)
    var cluster: String?

    /// The clusters to work on; warnings have been told.
    /// - Parameter skipsInvalid: returns the valid clusters even if others have errors.
    func clusters(followsLinks: Bool = true, skipsInvalid: Bool = false) throws(Failure)
        -> [ManifestFiles.Entry]
    {
        if named == nil { try PresentManifest.check() }
        let files = try ManifestFiles([manifest], followsLinks: followsLinks)
        for problem in ShownOnce.inThisCommand.new(files.problems.map(\.description)) {
            Console.write("\(problem.safeForTerminal)\n", to: .errors)
        }
        guard files.errors.isEmpty || skipsInvalid else {
            throw Failure("the manifest has \(plural(files.errors.count, "error"))")
        }
        guard !files.entries.isEmpty || !files.errors.isEmpty else {
            throw Failure(
                "\(manifest.safeForTerminal) declares no cluster. For a base, name a manifest that extends it, or the"
                    + " directory of such manifests", ending: .usage)
        }
        if followsLinks {
            let nodes = files.entries.flatMap(\.desired.nodes)
            Console.warn(SSHUser.warnings(aboutKeysOf: nodes))
        }
        guard let cluster else {
            return files.entries.map { entry in
                var entry = entry
                entry.isListedWithOtherSite = files.entries.contains {
                    $0.desired.name == entry.desired.otherSite?.name
                }
                return entry
            }
        }
        let chosen = files.entries.filter { $0.desired.name.rawValue == cluster }
        guard !chosen.isEmpty else {
            let known = files.entries.map(\.desired.name.rawValue).joined(separator: ", ")
            throw Failure(
                "no cluster is named \(cluster.safeForTerminal); the manifest has \(known)")
        }
        return chosen
    }

    /// The commands that a text advises, as they can be typed for this manifest.
    func typed(_ text: String) -> String {
        var typed = text
        for verb in Matriarch.phrases {
            // Whole words only: `ca` is also the start of other words.
            for range in typed.ranges(of: "matriarch \(verb)").reversed()
            where typed[range.upperBound...].first?.isLetter != true {
                typed.insert(contentsOf: " \(manifest)", at: range.upperBound)
            }
        }
        return typed.replacing("\(manifest) … ", with: "\(manifest) ")
    }

    /// The shell words with which another command finds one of the clusters.
    func arguments(for entry: ManifestFiles.Entry, isOnly: Bool = true) -> String {
        ((try? ShellWord.quote(manifest)) ?? "")
            + (isOnly && cluster == nil ? "" : " --cluster \(entry.desired.name)")
    }

    /// For what takes one cluster only.
    func onlyCluster() throws(Failure) -> ManifestFiles.Entry {
        let clusters = try clusters()
        guard clusters.count == 1, let only = clusters.first else {
            let names = clusters.map(\.desired.name.rawValue).joined(separator: ", ")
            throw Failure("the manifest has several clusters (\(names)): choose one with --cluster")
        }
        return only
    }
}

/// What somebody who changes a cluster agrees to.
struct ConsentOptions: ParsableArguments {
    @Flag(
        name: Aliases.yes,
        help: "Do not ask for confirmation. Required when there is no terminal.") var yes = false

    @Option(
        help: ArgumentHelp(
            "Hazards to accept, separated by commas. May be repeated.",
            valueName: "hazards"),
        completion: .list(AcceptedHazards.names))
    var accept: [AcceptedHazards] = []

    @Option(
        name: .customLong("lock-timeout"),
        help: ArgumentHelp(
            "How long to wait if another apply holds the lock, such as 0, 90s, 15m or 1h.",
            valueName: "duration"))
    var lockTimeout = TimeSpan(.seconds(15 * 60))

    var accepted: Set<Hazard> { accept.hazards }
    var agreement: ApplyRequest.Agreement { yes ? .unattended : .answered }

    func ask(about clusters: [ClusterName]) throws(Failure) {
        if yes { return }
        let names = clusters.map(\.rawValue).joined(separator: ", ")
        try Console.confirm(
            "Apply this plan to \(names)? Type yes to apply it: ".safeForTerminal,
            advice: "Use --yes to apply without confirmation", orElse: "not applied")
    }

    /// Asks for the cluster's name, so that a habitual yes cannot destroy the wrong cluster.
    func ask(toDestroy cluster: ClusterName) throws(Failure) {
        if yes { return }
        let data = accepted.contains(.dataLoss) ? " and delete its data" : ""
        try Console.confirm(
            "Destroy \(cluster)\(data)? Type the cluster's name to confirm: ", by: cluster.rawValue,
            advice: "Use --yes to destroy it without confirmation", orElse: "not destroyed")
    }

    func order(
        _ agreement: ApplyRequest.Agreement, accepting implied: Set<Hazard> = [],
        _ entry: ManifestFiles.Entry
    ) throws -> ApplyRequest {
        // Nobody waits longer than a week.
        ApplyRequest(
            agreement, accepted: accepted.union(implied),
            patience: min(lockTimeout.duration, .seconds(604_800)),
            author: try Author.current(for: entry))
    }
}

struct WriteOptions: ParsableArguments {
    @Flag(
        name: .customLong("no-write-pause"),
        help: """
            Skip steps that pause writes, and the steps that depend on them. A switchover, for \
            example, pauses writes for a few seconds. The plan lists the skipped steps.
            """)
    var goOn = false
}

struct ColorOptions: ParsableArguments {
    @Flag(name: .customLong("no-color"), help: "Disable color, like NO_COLOR=1.")
    var isForbidden = false

    /// Colour only on a terminal that shows it, or where FORCE_COLOR asks for it, as the logs of many
    /// pipelines show it too; not where NO_COLOR or a flag forbids it.
    func style(of stream: Console.Stream) -> Style {
        if isForbidden || !(Console.variable("NO_COLOR") ?? "").isEmpty { return .plain }
        if !["", "0"].contains(Console.variable("FORCE_COLOR") ?? "") { return .colored }
        let isColorful = Console.isTerminal(stream) && Console.variable("TERM") != "dumb"
        return isColorful ? .colored : .plain
    }
}
