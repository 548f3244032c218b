import FoundationEssentials

/// What was seen of a cluster, in a file: to be planned against later and elsewhere.
///
/// Texts that may hold secrets are keyed digests there: environments, files, commands, labels,
/// health checks, and settings of Patroni that look like it. The key is in the file, so the digests tell
/// whether a text is the expected one; a short secret could be guessed from one by trying. A file for
/// others has no key: nobody can try, and nothing can be planned against it.
///
/// What Postgres says is there, too: names of databases, roles and applications, and its last complaints
/// without the secrets that the servers show. A file for others has none of it.
package struct SavedObservation: Equatable, Sendable {
    package static let formatVersion = "1.0"

    package var cluster: ClusterName
    package var observed: Observed
    /// In UTC; `nil`: an older version saved it.
    package var madeAt: String?
    /// `nil`: an older version saved it.
    package var scope: Scope?

    /// Where the observation looked, which the manifest of that time decided.
    package struct Scope: Equatable, Sendable, Codable {
        var project: String
        var directory: String
        var disks: [String]

        package init(_ desired: Desired) {
            (project, directory, disks) = (
                desired.project.name, desired.project.directory, desired.disks
            )
        }
    }

    /// The observation for a plan of a manifest that may have been edited since.
    package func observed(for desired: Desired) -> Observed {
        let found = observed.nodes.values.flatMap { ($0.value?.disks ?? [:]).keys }
        var adapted = observed.adapted(to: desired, disks: scope?.disks ?? found)
        if let scope,
            (scope.project, scope.directory) != (desired.project.name, desired.project.directory)
        {
            adapted.nodes = adapted.nodes.mapValues { _ in
                .notObserved(
                    "the observation is of the project \(scope.project) in \(scope.directory)")
            }
        }
        return adapted
    }

    /// - Parameter isForOthers: without the key, by which passwords could be guessed from their digests.
    package init(
        cluster: ClusterName, key: String, isForOthers: Bool = false, observed: Observed,
        madeAt: String? = nil, scope: Scope? = nil
    ) {
        (self.madeAt, self.scope) = (madeAt, scope)
        self.cluster = cluster
        self.observed = observed.quotingLogs(by: isForOthers ? nil : observed.redactor())
            .withDigests(under: key, isForOthers: isForOthers)
        if isForOthers {
            (self.observed.activity, self.observed.catalog) = (nil, .missing)
            self.observed.upgrade?.survey = nil
        }
    }

    /// - Throws: what is wrong with the file, for people.
    package init(json text: String) throws(UnreadableFile) {
        let document: Document
        do {
            let decoder = JSONDecoder()
            let key = try decoder.decode(Key.self, from: Data(text.utf8)).key
            if let name = ObservedText.key, !key.isEmpty { decoder.userInfo[name] = key }
            document = try decoder.decode(Document.self, from: Data(text.utf8))
        } catch {
            throw UnreadableFile(
                "is not an observation saved by `matriarch observe -o`" + Self.place(of: error))
        }
        guard document.format_version.hasPrefix("1.") else {
            throw UnreadableFile(
                "has format_version \(document.format_version.safeForTerminal); this program "
                    + "reads \(Self.formatVersion)")
        }
        cluster = document.cluster
        observed = document.observed
        observed.key = document.key.isEmpty ? nil : document.key
        (madeAt, scope) = (document.made_at, document.scope)
    }

    /// The field that is not as it should be.
    private static func place(of error: any Error) -> String {
        let context: DecodingError.Context
        switch error {
        case DecodingError.typeMismatch(_, let found), DecodingError.valueNotFound(_, let found),
            DecodingError.keyNotFound(_, let found), DecodingError.dataCorrupted(let found):
            context = found
        default: return ""
        }
        let path = context.codingPath.map { $0.intValue.map { "\($0)" } ?? $0.stringValue }
        return path.isEmpty
            ? "" : ": see " + path.joined(separator: ".").cut(toBytes: 200).safeForTerminal
    }

    /// JSON text with sorted keys.
    package func json() throws -> String {
        let document = Document(
            format_version: Self.formatVersion, cluster: cluster, key: observed.key ?? "",
            observed: observed, made_at: madeAt, scope: scope)
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .prettyPrinted, .withoutEscapingSlashes]
        return Self.escapingUnseen(String(decoding: try encoder.encode(document), as: UTF8.self))
            + "\n"
    }

    /// Foundation escapes control characters below U+0020 only. Others stand in texts alone, and
    /// steer a terminal as well.
    private static func escapingUnseen(_ json: String) -> String {
        var out = String.UnicodeScalarView()
        for scalar in json.unicodeScalars {
            if scalar.value < 0x7f {
                out.append(scalar)
            } else {
                out += JSONValue.quote(String(scalar)).unicodeScalars.dropFirst().dropLast()
            }
        }
        return String(out)
    }

    private struct Key: Decodable { var key: String }

    private struct Document: Codable {
        var format_version: String
        var cluster: ClusterName
        /// Empty where there is none: programs may rely on the field.
        var key: String
        var observed: Observed
        var made_at: String?
        var scope: Scope?
    }
}

/// Why a file cannot be used; continues a sentence that begins with the file's name.
package struct UnreadableFile: Error, Equatable, Sendable {
    package let text: String
    init(_ text: String) { self.text = text }
}

extension Observed {
    fileprivate func withDigests(under key: String, isForOthers: Bool) -> Observed {
        func digest(_ text: String) -> ObservedText {
            .digest(ObservedText.hash(of: text, under: key), key: isForOthers ? nil : key)
        }
        func replaced(_ text: ObservedText) -> ObservedText {
            if case .plain(let secret) = text { digest(secret.reveal()) } else { text }
        }
        func word(_ text: String) -> String { ObservedText.word(for: text, under: key) }
        var result = self
        result.key = isForOthers ? nil : key
        result.nodes = nodes.mapValues { reading in
            reading.map { shown in
                var node = shown
                for (path, file) in node.files {
                    guard case .plain(let text) = file.content else { continue }
                    node.files[path]?.content = digest(
                        FileSpec.meaning(of: BackupKeyring.declaredPart(of: text.reveal())))
                    if !isForOthers, file.isSigned || path == PreparedDatabase.note.path {
                        node.files[path]?.settings = shown.settings(in: path)
                    }
                }
                for index in node.containers.indices {
                    var container = node.containers[index]
                    container.hasPatroniPassword = container.asksForPassword
                    container.takesPlainConnections = shown.takesPlainConnections(container)
                    if !isForOthers, container.environment[Spilo.variables.configuration] != nil {
                        container.settings = container.memberSettings
                        container.reloadable = container.reloadable ?? .init(container, digest)
                    }
                    // An address with a login stays a digest.
                    container.savedEtcdHosts = container.etcdHosts.flatMap {
                        isForOthers || $0.contains("@") ? nil : $0
                    }
                    container.environment = container.environment.mapValues(replaced)
                    container.madeWith = nil
                    container.extras = nil
                    container.tried = container.tried?.mapValues(replaced)
                    container.command = container.command?.map(word)
                    let given = container.labels[MemberParameters.label].map(
                        MemberParameters.init(label:))
                    container.labels = container.labels.mapValues(word)
                    // What it may say is no secret, and a plan reads it.
                    container.labels[MemberParameters.label] = given?.labels[MemberParameters.label]
                    let test = container.healthCheck?.test ?? []
                    container.healthCheck?.test = test.map(word)
                    if var image = container.brought {
                        image.environment = image.environment.mapValues(replaced)
                        image.command = image.command.map(word)
                        image.entrypoint = image.entrypoint.map(word)
                        image.labels = image.labels.mapValues(word)
                        let test = image.healthCheck?.test ?? []
                        image.healthCheck?.test = test.map(word)
                        container.brought = image
                    }
                    node.containers[index] = container
                }
                return node
            }
        }
        (result.replayRates, result.applies) = (nil, nil)
        (result.hostKeys, result.digests) = (nil, nil)
        result.configuration = configuration?.map { withDigests($0, named: "", word) }
        result.members = members.mapValues { reading in
            reading.map { member in
                var member = member
                for (name, change) in member.pendingParameters
                where [change.old, change.new].contains(where: { SecretLooks.suggested(by: $0) })
                    || SecretLooks.suggested(byName: name)
                {
                    member.pendingParameters[name] = PendingParameter(
                        old: word(change.old), new: word(change.new))
                }
                return member
            }
        }
        return result
    }

    /// Patroni's settings stay readable, but for those that look as if they held a secret.
    private func withDigests(
        _ value: JSONValue, named name: String, _ word: (String) -> String
    ) -> JSONValue {
        switch value {
        case .string(let text):
            SecretLooks.suggested(byName: name) || SecretLooks.suggested(by: text)
                ? .string(word(text)) : value
        case .array(let values): .array(values.map { withDigests($0, named: name, word) })
        case .object(let fields):
            .object(
                fields.reduce(into: [:]) {
                    $0[$1.key] = withDigests($1.value, named: $1.key, word)
                })
        case .null, .bool, .int, .double: value
        }
    }
}
