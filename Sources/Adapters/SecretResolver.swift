package import Core
import FoundationEssentials
import LibSSH2

/// The values of a manifest's secrets, with what the user should know about their sources.
package struct ResolvedSecrets: Sendable {
    package var secrets: Secrets
    /// One sentence each.
    package var warnings: [String]
    /// The variables whose values are those in the secrets file.
    package var stored: Set<String> = []
}

/// Secrets that could not be resolved: every problem, ordered by the secrets' names. Never a value.
package struct SecretsFailure: Error, Equatable, Sendable, CustomStringConvertible {
    /// Each names the secret, what was found, and what to do.
    package var problems: [String]
    /// The secrets were merely not given to this process, as is usual for a controller that only observes.
    package var areAbsent: Bool

    package init(problems: [String], areAbsent: Bool = false) {
        (self.problems, self.areAbsent) = (problems, areAbsent)
    }

    package var description: String { problems.joined(separator: "\n") }
}

/// What was found of each secret, for a caller that can do without some of them.
package struct SecretSurvey: Sendable {
    package var secrets = Secrets()
    package var warnings: [String] = []
    /// The variables whose values are those in the secrets file.
    package var stored: Set<String> = []
    /// Why the secrets file is unusable although it exists.
    package var fileProblem: String?
    var failures: [SecretName: SourceProblem] = [:]

    /// The secrets whose variable or file does not exist.
    package var absent: Set<SecretName> { Set(failures.filter(\.value.isAbsent).keys) }

    /// One sentence for each secret that has no usable value, ordered by name.
    package func problems(besides ignored: Set<SecretName> = []) -> [String] {
        failures.filter { !ignored.contains($0.key) }.sorted { $0.key < $1.key }
            .map { "secret \($0): \($1.found); \($1.advice)" }
    }
}

/// Finds the values of secrets in the environment, in files and in the output of commands.
package struct SecretResolver: Sendable {
    /// The manifest's folder: relative paths begin there, and commands run there.
    private let folder: String
    private let environment: [String: String]
    /// The manifest's `secretsFile`, which provides the variables that are not in the environment.
    private let secretsFile: String?
    private let commandLimit: Duration
    /// For the controller: only regular files are read, and a file system that hangs is given up on.
    private let isUnattended: Bool

    /// A larger secret is a mistake: somebody named the wrong file.
    static let mostBytes = 64 << 10

    package init(
        folder: String, environment: [String: String], secretsFile: String? = nil,
        commandLimit: Duration = .seconds(30), isUnattended: Bool = false
    ) {
        self.secretsFile = secretsFile
        self.folder = folder
        self.environment = environment
        self.commandLimit = commandLimit
        self.isUnattended = isUnattended
    }

    /// Looks at every source, the commands side by side.
    package func resolve(
        _ sources: [SecretName: SecretSource]
    ) async throws(SecretsFailure) -> ResolvedSecrets {
        guard isUnattended else {
            return try await BlockingWork.shared.run { () throws(SecretsFailure) in
                try look(at: sources)
            }
        }
        let limit = commandLimit * 2
        let result = await Deadline.run(limit, for: sources) {
            Result { () throws(SecretsFailure) in try look(at: sources) }
        }
        guard let result else {
            throw SecretsFailure(problems: [
                "its secrets could not be read within \(limit.components.seconds) s; check the file systems that they are on"
            ])
        }
        return try result.get()
    }

    /// Like `resolve`, but a secret without a value is not an error.
    /// - Parameter decrypts: whether `sops` is run for an encrypted secrets file.
    package func survey(_ sources: [SecretName: SecretSource], decrypts: Bool = true) async
        -> SecretSurvey
    {
        await BlockingWork.shared.run {
            find(sources, in: stored(for: sources, decrypts: decrypts))
        }
    }

    private func look(
        at sources: [SecretName: SecretSource]
    ) throws(SecretsFailure) -> ResolvedSecrets {
        let stored = stored(for: sources)
        if let problem = stored.problem { throw SecretsFailure(problems: [problem]) }
        let found = find(sources, in: stored, refusesConflicts: isUnattended)
        if let reason = stored.whyNotDecrypted,
            found.absent.contains(where: { sources[$0]?.variable != nil })
        {
            throw SecretsFailure(problems: [reason], areAbsent: true)
        }
        guard found.failures.isEmpty else {
            throw SecretsFailure(
                problems: found.problems(), areAbsent: found.absent.count == found.failures.count)
        }
        return ResolvedSecrets(
            secrets: found.secrets, warnings: found.warnings, stored: found.stored)
    }

    /// Reads the secrets file, if any of these secrets can come from it.
    private func stored(for sources: [SecretName: SecretSource], decrypts: Bool = true)
        -> StoredVariables
    {
        StoredVariables(
            sources.values.compactMap(\.variable), path: secretsFile, in: folder,
            isUnattended: isUnattended,
            sops: decrypts ? SOPS(environment: environment) : nil)
    }

    private func find(
        _ sources: [SecretName: SecretSource], in stored: StoredVariables,
        refusesConflicts: Bool = false
    ) -> SecretSurvey {
        var secrets = Secrets()
        var warnings = stored.warning.map { [$0] } ?? []
        var failures: [SecretName: SourceProblem] = [:]
        let commands = sources.values.compactMap { source -> [String]? in
            if case .command(let arguments) = source { arguments } else { nil }
        }
        let outputs = CommandOutputs.run(
            commands, in: folder, environment: environment, limit: commandLimit,
            outputLimit: Self.mostBytes)
        for (name, source) in sources.sorted(by: { $0.key < $1.key }) {
            let found: Result<[UInt8], SourceProblem>
            switch source {
            case .environment(let variable):
                found = stored.read(variable, overriddenBy: environment[variable])
                if let warning = stored.conflict(of: variable, with: environment[variable]) {
                    // Nobody reads the controller's warnings in time, and its environment serves all of its clusters.
                    guard !refusesConflicts else {
                        failures[name] = SourceProblem(
                            found: warning, advice: "the controller uses neither value")
                        continue
                    }
                    warnings.append("secret \(name): \(warning)")
                }
            case .file(let path):
                let file = SecretFile.read(
                    path, in: folder, limit: Self.mostBytes, allowsPipes: !isUnattended)
                if let warning = file.warning, !Self.isCertificate(file) {
                    warnings.append("secret \(name): \(warning)")
                }
                found = file.content
            case .command(let arguments): found = outputs[arguments] ?? .failure(.notRun)
            }
            do throws(SourceProblem) {
                let value = try Self.value(of: found.get(), from: source)
                secrets.values[name] = value
                if let finding = Self.unresolved(value, from: source, stored) {
                    secrets.unresolved[name] = finding
                    warnings.append("secret \(name): \(finding). \(UnresolvedSecret.remedy)")
                }
                if case .environment(let variable) = source, value.reveal().hasPrefix("/"),
                    FileManager.default.fileExists(atPath: value.reveal())
                {
                    warnings.append(
                        "secret \(name): \(variable) contains the path of a file, and the"
                            + " path itself is used as the secret; in GitLab, set the variable's"
                            + " type to Variable")
                }
                if case .file(let path) = source, Self.isAssignment(value.reveal()) {
                    warnings.append(
                        "secret \(name): \(path) contains a NAME=value line, and the whole"
                            + " line is used as the secret; put only the value in that file")
                }
            } catch {
                failures[name] = error
            }
        }
        return SecretSurvey(
            secrets: secrets, warnings: warnings,
            stored: stored.variables(inForceBeside: environment), fileProblem: stored.problem,
            failures: failures)
    }

    private static func unresolved(
        _ value: Secret, from source: SecretSource, _ stored: StoredVariables
    ) -> String? {
        guard let kind = UnresolvedSecret(value.reveal()) else { return nil }
        let place: String
        switch source {
        case .environment(let variable) where !stored.hasLiteral(value, for: variable):
            place = variable
        case .file(let path): place = path
        case .environment, .command: return nil
        }
        return "\(place) looks like \(kind.rawValue), but Matriarch takes it as literal text"
    }

    /// Everybody may read one.
    private static func isCertificate(_ file: SecretFile) -> Bool {
        let text = String(decoding: (try? file.content.get()) ?? [], as: UTF8.self)
        return text.contains("-----BEGIN CERTIFICATE-----") && !text.contains("PRIVATE KEY")
    }

    /// As env files have them. Of base64 only its end is a `=`.
    private static func isAssignment(_ text: String) -> Bool {
        let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, let first = parts[0].first, first.isLetter || first == "_" else {
            return false
        }
        return parts[0].contains("_") && !parts[1].allSatisfy { $0 == "=" }
            && parts[0].allSatisfy {
                $0.isASCII && ($0.isUppercase || $0.isNumber || $0 == "_")
            }
    }

    /// One trailing newline is dropped of what files and commands give.
    private static func value(
        of bytes: [UInt8], from source: SecretSource
    ) throws(SourceProblem) -> Secret {
        var bytes = bytes
        let place: String
        switch source {
        case .environment(let variable): place = "the environment variable \(variable)"
        case .file(let path): place = "the file \(path)"
        case .command(let arguments): place = "the output of \(CommandOutputs.name(arguments))"
        }
        if case .environment = source {
        } else if bytes.last == UInt8(ascii: "\n") {
            bytes.removeLast()
            if bytes.last == UInt8(ascii: "\r") { bytes.removeLast() }
        }
        func problem(_ found: String) -> SourceProblem {
            SourceProblem(found: "\(place) \(found)", advice: "provide the value as plain text")
        }
        if bytes.isEmpty { throw problem("is empty") }
        if bytes.count > mostBytes { throw problem("is larger than 64 KiB") }
        if bytes.contains(0) { throw problem("contains a NUL byte") }
        guard let text = String(validating: bytes, as: UTF8.self) else {
            throw problem("is not UTF-8 text")
        }
        return Secret(text)
    }
}

/// Why one source gave no value.
struct SourceProblem: Error {
    var found: String
    var advice = "run it manually to see why"
    /// The variable or the file is not there, or not for this user.
    var isAbsent = false
    static let notRun = SourceProblem(
        found: "its command was not run", advice: "this is a bug in matriarch: please report it")
}
