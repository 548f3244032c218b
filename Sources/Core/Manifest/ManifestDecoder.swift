import LibYAML

/// What a manifest's text declares, and everything that is wrong with it.
package struct Decoded: Hashable, Sendable {
    /// The clusters without errors, in the text's order.
    package var clusters: [Desired]
    /// In the text's order. Warnings do not keep a cluster from being used.
    package var problems: [Problem]
    /// For the next file that is read together with this one.
    package var claims: Claims
    package var hasErrors: Bool { problems.contains { $0.severity == .error } }
}

/// Text of one manifest file → the clusters that it declares.
package enum ManifestDecoder {
    /// Problems of one file that are told one by one; a file with more is no manifest.
    private static let mostProblems = 1000

    /// Values of one cluster. The largest of our own has some hundreds; what is checked name by
    /// name must not take minutes for a text that is no manifest at all.
    private static let mostValues = 20_000

    /// Never fails as a whole: `file` is only the name that messages begin with.
    ///
    /// - Parameters:
    ///   - claims: of the files that were read before.
    ///   - kinds: the components that a manifest may declare.
    ///   - bases: reads the files that `extends` names.
    package static func decode(
        _ bytes: [UInt8], file: String, beside claims: Claims = Claims(),
        components kinds: [any DeclaredPart.Type] = Components.known,
        bases: BaseReader = BaseFile.unavailable
    ) -> Decoded {
        let stream = YAMLStream.parse(bytes)
        var problems = stream.problems.map { Problem(file, $0.mark, $0.found, hint: $0.hint) }
        var clusters: [Desired] = []
        var claims = claims
        let documents = stream.documents.filter { !$0.isNull }
        if documents.isEmpty, problems.isEmpty {
            problems.append(
                Problem(file, .start, "the file is empty", expected: "a cluster manifest"))
        }
        for document in documents {
            if let problem = excess(of: document, in: file) {
                problems.append(problem)
                continue
            }
            let (desired, found) = read(document, kinds, file, &claims, bases, withOtherSite: true)
            problems += found
            if let desired, !found.contains(where: { $0.severity == .error }) {
                clusters.append(desired)
            }
        }
        // A file that is no YAML somewhere may have lost any part of any cluster.
        if !stream.problems.isEmpty { clusters = [] }
        return Decoded(clusters: clusters, problems: sorted(problems, of: file), claims: claims)
    }

    /// The manifest of one valid cluster of a file, with everything that it inherits, as YAML.
    package static func mergedText(
        of cluster: ClusterName, in bytes: [UInt8], file: String, bases: BaseReader
    ) -> String? {
        guard let document = document(of: cluster, in: bytes) else { return nil }
        var inheritance = Inheritance(file: file, kinds: Components.known)
        guard let merged = inheritance.merged(document, reading: bases) else { return nil }
        return ManifestTree(merged).text
    }

    private static func document(of cluster: ClusterName, in bytes: [UInt8]) -> YAMLNode? {
        YAMLStream.parse(bytes).documents.first {
            View($0, at: $0.mark)["name"].text == cluster.rawValue
        }
    }

    /// A warning at the line that declares one of a cluster's secrets.
    package static func warning(
        _ text: String, atSecret name: SecretName, of cluster: ClusterName, in bytes: [UInt8],
        file: String
    ) -> Problem {
        let root = document(of: cluster, in: bytes).map { View($0, at: $0.mark) }
        let mark = root?["secrets"][name.rawValue].keyMark ?? .start
        return Problem(file, mark, text, severity: .warning)
    }

    /// Some clusters have a role for each of their customers.
    static func excess(of document: YAMLNode, in file: String) -> Problem? {
        let root = View(document, at: document.mark)
        let logins = root["postgres"]["roles"].size + root["secrets"].size
        let limits = [
            (document.size - logins, mostValues, ""),
            (logins, 10 * mostValues, " in its roles and secrets"),
        ]
        return limits.first { $0.0 > $0.1 }.map { size, most, place in
            Problem(
                file, document.mark, "the cluster has \(size) values\(place)",
                expected: "at most \(most)")
        }
    }

    /// A base declares no cluster, and is checked only as far as it goes.
    private static func read(
        _ document: YAMLNode, _ kinds: [any DeclaredPart.Type], _ file: String,
        _ claims: inout Claims, _ bases: BaseReader, withOtherSite: Bool
    ) -> (Desired?, [Problem]) {
        func readWhole(_ whole: YAMLNode) -> (Desired?, [Problem]) {
            let (other, problems) =
                withOtherSite ? otherSite(of: whole, kinds, file, bases) : (nil, [])
            let (desired, found) = read(whole, kinds, file, &claims, otherSite: other)
            return (desired, found + problems)
        }
        guard Inheritance.applies(to: document) else { return readWhole(document) }
        var inheritance = Inheritance(file: file, kinds: kinds)
        guard let merged = inheritance.merged(document, reading: bases), !merged.isBase else {
            return (nil, inheritance.problems)
        }
        if let problem = excess(of: merged, in: file) { return (nil, [problem]) }
        let (desired, own) = readWhole(merged)
        // An extended cluster holds its name and its ports, even if its manifest is not among the files that are read.
        let conflicts = inheritance.clusters.flatMap { ancestor in
            var held = Claims()
            _ = read(ancestor, kinds, file, &held)
            return read(merged, kinds, file, &held).1
        }
        let reported = Set(inheritance.problems.filter { $0.severity == .error }.map(\.place))
        let found = (own + conflicts).filter { !reported.contains($0.place) }.map { problem in
            var problem = problem
            if problem.file != file {
                problem.found += " (as inherited by \(file.safeForTerminal))"
            }
            return problem
        }
        return (desired, inheritance.problems + found)
    }

    /// Reads the manifest that `sites.manifests` names for the other site.
    private static func otherSite(
        of document: YAMLNode, _ kinds: [any DeclaredPart.Type], _ file: String, _ bases: BaseReader
    ) -> (Desired?, [Problem]) {
        let entries = document.root["sites"]["manifests"].entries
        let others = entries.filter { $0.key != document.root["name"].text }
        guard entries.count == 2, others.count == 1, let (name, reference) = others.first,
            let path = reference.text.map(RelativePath.normalized), !path.holds("/")
        else { return (nil, []) }
        do throws(BaseFile.Unusable) {
            let source = try bases(path).get()
            guard let document = self.document(of: ClusterName(name), in: source.bytes),
                excess(of: document, in: source.path) == nil
            else { throw .init("declares no cluster named \(name.shown)") }
            var claims = Claims()
            let (other, problems) = read(
                document, kinds, source.path, &claims, bases, withOtherSite: false)
            if let problem = problems.first(where: { $0.severity == .error }) {
                throw .init(
                    "has an error in line \(problem.line) of \(problem.file.safeForTerminal): \(problem.found)"
                )
            }
            return (other, [])
        } catch {
            return (
                nil,
                [
                    Problem(
                        file, reference.mark,
                        "sites.manifests names \(path.shown), which \(error.reason)")
                ]
            )
        }
    }

    private static func read(
        _ document: YAMLNode, _ kinds: [any DeclaredPart.Type], _ file: String,
        _ claims: inout Claims, otherSite: Desired? = nil
    ) -> (Desired?, [Problem]) {
        let shape = Shape.object(ManifestShape.root(kinds))
        var aliases = AliasResolver()
        let root = View(aliases.resolve(document, shape), at: document.mark)
        var desired = Builder(root: root, kinds: kinds, otherSite: otherSite).desired()
        // Every other message about a document of another kind would miss the point.
        if let kind = root["kind"].text, kind != "Cluster",
            Suggestion.nearest(to: kind, in: ["Cluster", Inheritance.baseKind]) == nil
        {
            let mark = root["kind"].mark
            let hint =
                kind == "Policy"
                ? "to check a policy, run matriarch plan MANIFEST --policy FILE" : nil
            return (
                desired,
                [Problem(file, mark, "kind is \(kind.shown)", expected: "Cluster", hint: hint)]
            )
        }
        if root.isMapping, !root["apiVersion"].isPresent, !root["kind"].isPresent {
            let found = "this is not a Matriarch manifest: it has neither apiVersion nor kind"
            return (desired, [Problem(file, document.mark, found, hint: Self.beginning)])
        }
        var validator = Validator(file: file)
        validator.check(document, shape, path: "", place: document.mark)
        var checks = Checks(root: root, desired: desired, file: file, claims: claims)
        // Names and places mean nothing in a document that is something else altogether.
        if root.isMapping { checks.run() }
        claims = checks.claims
        desired.removeServicesAtStandbySite()
        return (desired, validator.problems + checks.problems.map(aliases.asWritten))
    }

    private static let beginning =
        "a manifest begins with apiVersion: matriarch/v1 and kind:"
        + " Cluster"

    private static func sorted(_ problems: [Problem], of file: String) -> [Problem] {
        // By place; what was found first comes first where places are equal.
        var seen: Set<Problem> = []
        let ordered = problems.filter { seen.insert($0).inserted }
            .sorted {
                ($0.file == file ? "" : $0.file, $0.line, $0.column)
                    < ($1.file == file ? "" : $1.file, $1.line, $1.column)
            }
        guard let next = ordered.dropFirst(mostProblems).first else { return ordered }
        let rest = Problem(
            file: next.file, line: next.line, column: next.column,
            found: "\(ordered.count - mostProblems) more problems follow and are not shown")
        return ordered.prefix(mostProblems) + [rest]
    }
}
