import LibYAML

/// A file that `extends` names.
package struct BaseFile: Sendable {
    /// The path by which messages name the file.
    package var path: String
    package var bytes: [UInt8]

    package init(path: String, bytes: [UInt8]) { (self.path, self.bytes) = (path, bytes) }

    /// Why the file cannot be used, as a clause that follows its name.
    package struct Unusable: Error {
        package var reason: String
        package init(_ reason: String) { self.reason = reason }
    }

    /// The reader for a text that is not a file.
    package static func unavailable(_: String) -> Result<BaseFile, Unusable> {
        .failure(Unusable("cannot be read here"))
    }
}

/// Reads a file by its path, which starts at the directory of the manifest that is being decoded.
package typealias BaseReader = (String) -> Result<BaseFile, BaseFile.Unusable>

/// Follows `extends` from one document, and merges the chain of files into a complete manifest.
struct Inheritance {
    static let key = "extends"
    static let baseKind = "Base"
    static let keysOfEveryFile = ["apiVersion", "kind"]
    private static let mostFiles = 10

    private let file: String
    private let shape: Shape
    /// What is wrong with the single files, and with their relation.
    private(set) var problems: [Problem] = []
    /// The merged manifests of the clusters that the document extends.
    private(set) var clusters: [YAMLNode] = []
    private var identity = InheritedIdentity()

    init(file: String, kinds: [any DeclaredPart.Type]) {
        (self.file, shape) = (file, .object(ManifestShape.root(kinds)))
    }

    /// Whether a document is incomplete on its own.
    static func applies(to document: YAMLNode) -> Bool {
        document.isBase || document.root[key].isPresent
    }

    /// - Returns: `nil` if a file of the chain cannot be used.
    mutating func merged(_ document: YAMLNode, reading read: BaseReader) -> YAMLNode? {
        guard let layers = chain(from: document, reading: read) else { return nil }
        var merged: YAMLNode?
        for layer in layers.reversed() {
            var merge = ManifestMerge(file: file)
            if let base = merged {
                if !base.isBase { clusters.append(base) }
                merged = merge.merged(identity.inherited(from: base, by: layer), layer, shape)
                problems += merge.problems
                if let merged, !base.isBase {
                    problems += identity.problems(inheritedBy: merged, writtenAs: layer, file: file)
                }
            } else {
                merged = layer
            }
            if layer.isBase { problems += identity.problems(ofBase: layer, file: file) }
        }
        return merged?.filteringKeys { $0 != Self.key && !$0.hasPrefix("x-") }
    }

    /// The document and the files that it extends, each checked, with current key names, and with its paths starting
    /// at the first document's directory.
    private mutating func chain(from first: YAMLNode, reading read: BaseReader) -> [YAMLNode]? {
        var (layers, files) = ([YAMLNode](), [RelativePath.normalized(file)])
        var (document, directory) = (first, "")
        while true {
            let reference = document.root[Self.key]
            var validator = Validator(file: file, isPartial: true)
            validator.check(
                reference.isPresent ? document.withoutMergeTags : document, shape, path: "",
                place: document.mark)
            problems += validator.problems
            var aliases = AliasResolver()
            layers.append(aliases.resolve(document, shape).withPaths(in: directory, shape))
            guard reference.isPresent else { return layers }
            guard let written = reference.text, !written.isEmpty else { return nil }
            let path = RelativePath.joined(directory, written)
            do throws(BaseFile.Unusable) {
                guard !written.hasPrefix("/") else { throw .init("is not a relative path") }
                let base = try read(path).get()
                let isCycle = files.contains(RelativePath.normalized(base.path))
                files.append(RelativePath.normalized(base.path))
                guard !isCycle else {
                    throw .init("closes a cycle: \(files.joined(separator: " extends "))")
                }
                guard files.count <= Self.mostFiles else {
                    throw .init("makes a chain of more than \(Self.mostFiles) files")
                }
                guard let next = try self.document(in: base) else { return nil }
                (document, directory) = (next, RelativePath.joined(path, ".."))
            } catch {
                problems.append(
                    Problem(
                        file, reference.mark,
                        "extends names \(written.shown), which \(error.reason)"))
                return nil
            }
        }
    }

    /// - Returns: `nil` if the file has problems of its own.
    private mutating func document(in base: BaseFile) throws(BaseFile.Unusable) -> YAMLNode? {
        let stream = YAMLStream.parse(base.bytes, file: base.path)
        let documents = stream.documents.filter { !$0.isNull }
        let found =
            stream.problems.map { Problem(base.path, $0.mark, $0.found, hint: $0.hint) }
            + documents.compactMap { ManifestDecoder.excess(of: $0, in: base.path) }
        problems += found
        guard found.isEmpty else { return nil }
        guard documents.count == 1, let document = documents.first else {
            throw .init("has \(plural(documents.count, "YAML document")); expected one")
        }
        guard document.isBase || document.root["kind"].text == "Cluster" else {
            throw .init("has neither kind: \(Self.baseKind) nor kind: Cluster")
        }
        return document
    }
}

/// Paths as text, without a look at the file system.
package enum RelativePath {
    package static func joined(_ directory: String, _ path: String) -> String {
        directory.isEmpty || path.hasPrefix("/")
            ? normalized(path) : normalized("\(directory)/\(path)")
    }

    /// Without `.`, and with `..` only at the start. The current directory is the empty path.
    package static func normalized(_ path: String) -> String {
        var parts: [Substring] = []
        for part in path.split(separator: "/") where part != "." {
            if part == "..", let last = parts.last, last != ".." {
                parts.removeLast()
            } else {
                parts.append(part)
            }
        }
        return (path.hasPrefix("/") ? "/" : "") + parts.joined(separator: "/")
    }
}

extension YAMLNode {
    var isBase: Bool { root["kind"].text == Inheritance.baseKind }

    /// With every relative path of a local file prefixed by a directory.
    fileprivate func withPaths(in directory: String, _ shape: Shape?) -> YAMLNode {
        guard !directory.isEmpty, let shape = shape?.alternative(for: self) else { return self }
        switch (shape, content) {
        case (.text(let rule), .scalar(let scalar)):
            // OpenSSH expands `~`, and takes `none` for no file.
            guard rule.isLocalPath, !scalar.text.hasPrefix("~"), scalar.text != "none", !isNull
            else { return self }
            return with(text: RelativePath.joined(directory, scalar.text))
        case (.list(let inner, _), .sequence(let items)):
            return with(.sequence(items.map { $0.withPaths(in: directory, inner) }))
        default:
            return mappingValues { $0.value.withPaths(in: directory, shape.shape(ofKey: $0.key)) }
        }
    }
}
