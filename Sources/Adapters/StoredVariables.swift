import Core

/// The variables in a manifest's `secretsFile`. The environment takes precedence, so that CI needs no file.
struct StoredVariables {
    private let path: String?
    private var file = SecretsFile()
    /// Why there is no file to read; `nil` if it was read.
    private var absence: String?
    /// Why the file is unusable although it exists.
    private(set) var problem: String?
    private(set) var warning: String?
    /// Why an encrypted file provides no values.
    private(set) var whyNotDecrypted: String?

    /// - Parameters:
    ///   - variables: those that are needed. Without any, the file is not read.
    ///   - path: relative to `folder`; `nil` if the manifest names no file.
    ///   - isUnattended: reads only a regular file, and contacts no key service.
    ///   - sops: `nil` leaves an encrypted file unread.
    init(_ variables: [String], path: String?, in folder: String, isUnattended: Bool, sops: SOPS?) {
        self.path = variables.isEmpty ? nil : path
        guard let path = self.path else { return }
        let read = SecretFile.read(
            path, in: folder, limit: 4 * SecretsFile.maximumBytes, allowsPipes: !isUnattended)
        switch read.content {
        case .success(let bytes):
            if let encrypted = SOPSFile(bytes) {
                problem = encrypted.exposure(of: variables).map { "\(path) \($0)" }
                decrypt(encrypted, at: path, isUnattended: isUnattended, with: sops)
                return
            }
            warning = read.warning
            do { file = try SecretsFile(bytes) } catch { problem = "\(path) \(error)" }
            if SOPSFile.Format(ofEncryptedFile: path) != nil {
                problem = "\(path) \(SOPSFile.notEncrypted)"
            }
        case .failure(let failure) where failure.isAbsent: absence = failure.found
        case .failure(let failure): problem = "\(failure.found); \(failure.advice)"
        }
    }

    /// Without a key, the environment can still provide every variable.
    private mutating func decrypt(
        _ encrypted: SOPSFile, at path: String, isUnattended: Bool, with sops: SOPS?
    ) {
        var reason = "is encrypted"
        if isUnattended, encrypted.usesKeyService {
            // Whoever can merge could send this machine's token to any address.
            reason =
                "is also encrypted for a key service, which the controller does not contact; use only age keys"
        } else if let sops {
            do { return file = try sops.decrypt(encrypted) } catch { reason = error.description }
        }
        whyNotDecrypted = "\(path) \(reason)"
    }

    /// The value of a variable.
    /// - Parameter exported: its value in the environment.
    func read(_ variable: String, overriddenBy exported: String?) -> Result<[UInt8], SourceProblem>
    {
        if let exported { return .success(Array(exported.utf8)) }
        var found = "the environment variable \(variable) is not set"
        var advice = "export it before running matriarch"
        if let absence {
            found += ", and \(absence)"
            advice =
                "restore that file from your backup, run matriarch secrets --recover, or export the variable"
        } else if let path {
            guard let value = file.values[variable] else {
                return .failure(
                    SourceProblem(
                        found: "\(variable) is set neither in the environment nor in \(path)",
                        advice: "if the secret is new, generate it with matriarch secrets",
                        isAbsent: true))
            }
            guard value.isEmpty else { return .success(Array(value.reveal().utf8)) }
            return .failure(
                SourceProblem(
                    found: "\(variable) is empty in \(path)",
                    advice: "enter its value, or remove the line and run matriarch secrets"))
        }
        return .failure(SourceProblem(found: found, advice: advice, isAbsent: true))
    }

    /// The variables of the file that the environment does not override with another value.
    func variables(inForceBeside environment: [String: String]) -> Set<String> {
        Set(file.values.keys.filter { conflict(of: $0, with: environment[$0]) == nil })
    }

    /// Whether the file has this value in single quotes, which says that the text itself is the secret.
    func hasLiteral(_ value: Secret, for variable: String) -> Bool {
        file.literals.contains(variable) && file.values[variable] == value
    }

    /// A warning if the environment overrides the file, as a variable that is left over from another cluster would.
    func conflict(of variable: String, with exported: String?) -> String? {
        guard let path, let exported, let stored = file.values[variable], stored != Secret(exported)
        else { return nil }
        return "the environment variable \(variable) overrides a different value in \(path);"
            + " to use the file's value, run unset \(variable)"
    }
}
