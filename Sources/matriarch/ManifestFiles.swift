import Adapters
import Core
import LibCrypto

/// The manifest that a command was given: one file, or every `.yaml` and `.yml` of a folder.
struct ManifestFiles {
    /// A cluster with the folder that its relative paths start from.
    struct Entry: Sendable {
        var desired: Desired
        var folder: String
        /// SHA-256 of its file and of the files that it extends, in hexadecimal.
        var digest: String
        /// What the check of its file warned of; for the first cluster of a file.
        var warnings: [String] = []
        /// The path and the contents of its file.
        var file = ""
        var bytes: [UInt8] = []
        /// The claims of the clusters in its directory; `nil` if only its own file was read.
        var secretOwners: SecretOwners?
        /// Whether the command was also given the manifest of its other site.
        var isListedWithOtherSite = false
    }

    private(set) var entries: [Entry] = []
    private(set) var problems: [Problem] = []

    /// - Parameter followsLinks: not where a stranger wrote the manifest: his link leads to any file
    ///   of this machine, and what is wrong with a manifest is told with some of its words.
    /// - Parameter other: a file that may lie among them, and is none.
    init(_ paths: [String], followsLinks: Bool = true, besides other: String? = nil) throws(Failure)
    {
        var claims = Claims()
        var reported: Set<Problem> = []
        for path in try Self.files(paths)
        where other.map(LocalFile.absolute) != LocalFile.absolute(path) {
            if !followsLinks, let link = LocalFile.link(in: path) {
                throw Failure(
                    "\(link.safeForTerminal) is a symbolic link, which --without-secrets"
                        + " does not follow; give the real path of the manifest")
            }
            let bytes = try LocalFile.read(path)
            if path.hasSuffix(".json"),
                (try? ReviewedPlan.all(json: String(decoding: bytes, as: UTF8.self))) != nil
            {
                let name = path.safeForTerminal
                throw Failure(
                    "\(name) is a saved plan, not a manifest. To apply it: matriarch"
                        + " apply cluster.yaml --plan \(name). To read it: matriarch show"
                        + " \(name)",
                    ending: .usage)
            }
            // A repository keeps its encrypted secrets beside its manifests.
            if paths != [path], SOPSFile(bytes) != nil, !bytes.contains("matriarch/v1".utf8) {
                continue
            }
            let bases = BaseFiles(of: path, bytes, followsLinks: followsLinks)
            let decoded = ManifestDecoder.decode(
                bases.own, file: path, beside: claims, bases: bases.read)
            claims = decoded.claims
            // Each manifest that extends a file finds that file's problems.
            problems += decoded.problems.filter { problem in
                var same = problem
                same.file = RelativePath.normalized(problem.file)
                return reported.insert(same).inserted
            }
            let folder = Self.folder(of: path)
            let warnings = decoded.problems.filter { $0.severity == .warning }.map(\.description)
            for desired in decoded.clusters {
                entries.append(
                    Entry(
                        desired: desired.resolved(in: folder, readsFiles: followsLinks),
                        folder: folder,
                        digest: Digest.sha256(
                            Array(([bases.own] + bases.contents).joined(separator: [0]))
                        )
                        .hexadecimal, warnings: warnings, file: path,
                        bytes: bytes))
            }
        }
        guard paths.count > 1 || paths.allSatisfy(LocalFile.isFolder) else { return }
        let owners = SecretOwners(entries.map(\.desired))
        for index in entries.indices { entries[index].secretOwners = owners }
    }

    /// The clusters of a manifest whose problems somebody else is told of.
    static func reviewed(_ path: String) throws(Failure) -> [Desired] {
        let files = try ManifestFiles([path])
        guard files.errors.isEmpty else {
            throw Failure("\(path.safeForTerminal) has \(plural(files.errors.count, "error"))")
        }
        return files.entries.map(\.desired)
    }

    /// The valid clusters among a directory's YAML files.
    static func clusters(in folder: String) -> [Desired] {
        ((try? LocalFile.names(in: folder)) ?? []).filter(isManifest).flatMap { name -> [Desired] in
            let path = "\(folder)/\(name)"
            guard LocalFile.isFile(path), let bytes = try? LocalFile.read(path),
                bytes.contains("matriarch/v1".utf8)
            else { return [] }
            return ManifestDecoder.decode(bytes, file: path, bases: BaseFiles(of: path, bytes).read)
                .clusters
        }
    }

    static func isManifest(_ name: String) -> Bool {
        name.hasSuffix(".yaml") || name.hasSuffix(".yml")
    }

    var errors: [Problem] { problems.filter { $0.severity == .error } }

    private static func files(_ paths: [String]) throws(Failure) -> [String] {
        var files: [String] = []
        for path in paths {
            guard LocalFile.isFolder(path) else {
                files.append(path)
                continue
            }
            let names = try LocalFile.names(in: path).filter(isManifest)
            guard !names.isEmpty else {
                throw Failure("\(path.safeForTerminal) contains no .yaml or .yml file")
            }
            for file in names.map({ path.hasSuffix("/") ? path + $0 : "\(path)/\($0)" }) {
                // A pipe or a device might never end.
                guard LocalFile.isFile(file) else {
                    throw Failure(
                        "\(file.safeForTerminal) is not a regular file. Remove or rename it")
                }
                files.append(file)
            }
        }
        return files
    }

    static func folder(of path: String) -> String {
        guard path != "-", let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }
}

extension Desired {
    /// With the local paths of `ssh` made independent of the current folder.
    /// - Parameter readsFiles: not where a stranger wrote the manifest.
    fileprivate func resolved(in folder: String, readsFiles: Bool) -> Desired {
        func resolved(_ path: String) -> String {
            path.hasPrefix("/") || path.hasPrefix("~") || path == "none"
                ? path : "\(folder)/\(path)"
        }
        var result = self
        result.otherSite = otherSite?.resolved(in: folder, readsFiles: readsFiles)
        for index in result.nodes.indices {
            if readsFiles, let file = nodes[index].ssh.knownHosts {
                result.nodes[index].ssh.knownHostsIdentity = identity(of: file, at: resolved(file))
            }
            result.nodes[index].ssh.identities = result.nodes[index].ssh.identities.map(resolved)
            result.nodes[index].ssh.knownHosts = result.nodes[index].ssh.knownHosts.map(resolved)
        }
        return result
    }

    /// What lies beside the manifest changes with it, and is elsewhere on another machine. Everything else is the
    /// machine's own.
    private func identity(of file: String, at path: String) -> String {
        guard path != file, let bytes = try? LocalFiles.read(path) else { return file }
        return "\(file) (SHA-256 \(Digest.sha256(bytes).hexadecimal.prefix(16)))"
    }
}
