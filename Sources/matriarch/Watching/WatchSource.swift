import Adapters
import Core
import Glibc
import LibCrypto

/// What `watch` goes by: the policy, the manifests and the approvals, as they were last read well.
struct WatchSource: Sendable {
    private let command: WatchCommand
    /// Of this controller alone.
    let folder: String
    private(set) var policy = Policy()
    private(set) var clusters: [ClusterName: Cluster] = [:]
    private(set) var problems: [String] = []
    /// Of all clusters that have a manifest, including those that `--cluster` leaves out.
    private var names: Set<ClusterName> = []

    struct Cluster: Sendable {
        var entry: ManifestFiles.Entry
        var order: Watcher.Order
    }

    /// - Throws: what a person should hear at once. A repository that is away may come back.
    init(_ command: WatchCommand) async throws {
        self.command = command
        let home =
            Console.variable("STATE_DIRECTORY")
            ?? "\(Console.variable("HOME") ?? ".")/.local/state/matriarch"
        let what = [
            command.git ?? LocalFile.absolute("."), command.branch, command.manifest.manifest,
            command.manifest.cluster ?? "",
        ]
        let name = Digest.sha256(what.joined(separator: "\n").utf8).prefix(6).hexadecimal
        folder = LocalFile.absolute("\(command.state ?? home)/\(name)")
        if let path = command.policy {
            policy = try Policy(at: path)
            if let problem = policy.problemWithTimeZone { throw Failure("\(path): \(problem)") }
            WallClock.use(policy.timeZone)
            Console.complain(policy.ineffectiveSettings(at: WallClock.now).map { "warning: \($0)" })
            if policy.committers != nil, command.git == nil {
                throw Failure(
                    "\(path): `committers` requires --git, because a plain directory has"
                        + " no signed commits", ending: .usage)
            }
        }
        try LocalFile.makeFolder("\(folder)/source")
        guard flock(try LocalFile.appending(to: "\(folder)/lock"), LOCK_EX | LOCK_NB) == 0 else {
            throw Failure(
                "another matriarch watch is using \(folder). To run a second controller,"
                    + " give it a different directory with --state",
                ending: .refused)
        }
        await read()
        if command.git == nil, clusters.isEmpty { throw Failure(problems) }
    }

    mutating func read() async {
        problems = []
        var rules = readPolicy()
        let path =
            command.git == nil
            ? command.manifest.manifest : "\(folder)/source/\(command.manifest.manifest)"
        var (handicap, isWhole): (String?, Bool) = (nil, true)
        if let url = command.git {
            let url = LocalFile.isFolder(url) ? LocalFile.absolute(url) : url
            let answer = await SourceAnswer.of(
                ["fetch", url, command.branch, beside(policy.committers) ?? ""],
                in: "\(folder)/source")
            problems += answer.problems
            (handicap, isWhole) = (
                answer.problems.first.map {
                    "The controller is using an older commit because \($0)"
                }, answer.isWhole
            )
        }
        let approvals = await approvals(beside: path)
        var entries: [ManifestFiles.Entry] = []
        var isComplete = false
        var declared: Set<ClusterName> = []
        do throws(Failure) {
            if isWhole {
                let files = try await Self.manifests(at: path, besides: command.policy)
                declared = Set(files.entries.map(\.desired.name))
                entries = files.entries.filter {
                    [nil, $0.desired.name.rawValue].contains(command.manifest.cluster)
                }
                problems += files.errors.prefix(10).map {
                    $0.description.replacing("\(folder)/source/", with: "")
                }
                isComplete = files.errors.isEmpty
                if isComplete, entries.isEmpty {
                    problems.append("no cluster is named \(command.manifest.cluster ?? "")")
                }
            }
        } catch {
            problems += error.lines
        }
        if rules == nil { (rules, handicap) = (Policy(), "The policy cannot be read.") }
        // One that is missing from files with errors may be meant to stay.
        if isComplete { (clusters, names) = ([:], []) }
        names.formUnion(declared)
        if !names.isEmpty, let problem = rules?.unmatchedEntries(among: names) {
            problems.append(problem)
            handicap = handicap ?? problem.prefix(1).uppercased() + problem.dropFirst() + "."
        }
        for name in clusters.keys {
            if isWhole { clusters[name]?.order.approvals = approvals }
            clusters[name]?.order.handicap =
                handicap ?? "The manifest cannot be read, so its last valid version is used."
            clusters[name]?.order.policy = rules ?? policy
        }
        let commit = Repository(
            around: LocalFile.isFolder(path) ? path : ManifestFiles.folder(of: path))?.commit
        let revision = Digest.sha256(((commit ?? "") + entries.map(\.digest).joined()).utf8)
            .hexadecimal
        for entry in entries {
            var order = Watcher.Order(
                rules ?? policy, manifest: entry.digest,
                approvals: approvals, handicap: handicap)
            order.revision = revision
            clusters[entry.desired.name] = Cluster(entry: entry, order: order)
        }
    }

    private static func manifests(at path: String, besides policy: String?) async throws(Failure)
        -> ManifestFiles
    {
        let result = await Deadline.run(.seconds(120), for: path) {
            Result { () throws(Failure) in try ManifestFiles([path], besides: policy) }
        }
        guard let result else {
            throw Failure(
                "the manifests could not be read within 120 s. Check the file systems"
                    + " that hold the files they refer to"
            )
        }
        return try result.get()
    }

    /// `nil`: it has errors now, and nothing is applied.
    private mutating func readPolicy() -> Policy? {
        guard let path = command.policy else { return policy }
        do throws(Failure) {
            let new = try Policy(at: path)
            guard new.timeZone == policy.timeZone, new.committers == nil || command.git != nil
            else {
                throw Failure("\(path): this change requires a restart of the controller")
            }
            policy = new
            return new
        } catch {
            problems += error.lines
            return nil
        }
    }

    /// `nil`: they could not be read.
    private mutating func approvals(beside path: String) async -> [Approval]? {
        guard let approvers = beside(policy.approvers) else { return [] }
        guard LocalFile.isFile(approvers) else {
            problems.append("\(approvers): not a file, so all approvals are ignored")
            return nil
        }
        let place = LocalFile.isFolder(path) ? path : ManifestFiles.folder(of: path)
        var answers = [await SourceAnswer.of(["files", approvers, "\(place)/approvals"], in: ".")]
        if command.git != nil {
            answers.append(await SourceAnswer.of(["commits", approvers], in: "\(folder)/source"))
        }
        problems += answers.flatMap { $0.problems + $0.notes }.prefix(10)
        return answers.allSatisfy(\.problems.isEmpty) ? answers.flatMap(\.approvals) : nil
    }

    /// A file that the policy names.
    private func beside(_ name: String?) -> String? {
        name.map {
            $0.hasPrefix("/")
                ? $0
                : LocalFile.absolute("\(ManifestFiles.folder(of: command.policy ?? "."))/\($0)")
        }
    }
}

extension Policy {
    /// `nil`: this machine knows the policy's time zone.
    var problemWithTimeZone: String? {
        timeZone == "UTC" || LocalFile.isFile("/usr/share/zoneinfo/\(timeZone)")
            ? nil
            : "there is no time zone \(timeZone). Use a name such as Europe/Berlin, and make"
                + " sure that tzdata is installed"
    }

    /// What a controller would refuse or report about this policy, for `plan --policy`.
    /// - Parameter manifests: only a folder is known to hold all of a controller's clusters.
    func warnings(manifests: String, followsLinks: Bool) -> [String] {
        var warnings = [problemWithTimeZone.map { "a controller would not start, because \($0)" }]
        warnings += ineffectiveSettings(at: WallClock.now)
        if LocalFile.isFolder(manifests) || LocalFile.isFile(manifests),
            let files = try? ManifestFiles([manifests], followsLinks: followsLinks),
            let problem = unmatchedEntries(among: Set(files.entries.map(\.desired.name)))
        {
            warnings.append(
                LocalFile.isFolder(manifests)
                    ? problem : "if the controller watches only \(manifests), \(problem)")
        }
        return warnings.compactMap { $0.map { "warning: \($0)".safeForTerminal } }
    }

    init(at path: String) throws(Failure) {
        let bytes = try LocalFile.read(path)
        do throws(Problems) {
            try self.init(bytes, file: path)
        } catch {
            throw Failure(error.all.map(\.description))
        }
    }
}
