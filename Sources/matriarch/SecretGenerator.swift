import Adapters
import Core
import LibCrypto

/// Generates the secrets that a manifest declares and that have no value yet. It never changes an existing value.
struct SecretGenerator {
    let entry: ManifestFiles.Entry
    /// Whether a variable of this process counts as a secret's value.
    var countsExported = true
    /// Values to save instead of generated ones, by variable name.
    var given: [String: String] = [:]
    /// If set, only these values are saved, and none is generated.
    var recovered: Secrets?

    /// What was added, and what is still wrong.
    struct Outcome {
        /// The names of the new secrets, by the path of the file that received them.
        var added: [String: [SecretName]] = [:]
        /// One sentence for each secret that still has no usable value.
        var problems: [String] = []
        /// The secrets that are missing and were not recovered.
        var unrecovered: [SecretName] = []
    }

    private var desired: Desired { entry.desired }

    func run() async throws -> Outcome {
        let recipes = desired.secretRecipes
        let needed = desired.neededSecrets
        // A command is run only if its output may be needed to sign the API keys.
        let sources = desired.secrets.filter { name, source in
            if case .command = source { return name == SupabaseKey.signingSecret }
            return recipes[name] != nil || needed[name] != nil
        }
        let store = try secretsFile.map { try SecretsFileEditor(path: $0) }
        let hidden = countsExported ? [] : Set(sources.values.compactMap(\.variable))
        let environment = SSHUser.current().facts.environment.filter { !hidden.contains($0.key) }
        let found = await entry.resolver(environment: environment).survey(sources)
        if let problem = found.fileProblem { throw Failure(problem.safeForTerminal) }
        Console.warn(found.warnings)
        var outcome = Outcome(problems: found.problems(besides: found.absent))
        var (known, new) = (found.secrets, [SecretSource: Secret]())
        var variables: [(name: String, value: Secret)] = []
        // The API keys come last, because they are signed with a secret that may be new, too.
        let keys = SupabaseKey.allCases.map(\.secret)
        let names = found.absent.sorted()
        for name in names.filter({ !keys.contains($0) }) + names.filter(keys.contains) {
            guard let source = sources[name], let path = destination(of: source) else {
                outcome.problems.append(
                    "the secret \(name) has nowhere to be saved. Add this line to the manifest:"
                        + " secretsFile: \(desired.name).secrets.env")
                continue
            }
            if let recovered, recovered[name] == nil {
                outcome.unrecovered.append(name)
                continue
            }
            guard
                let value = try new[source] ?? recovered?[name]
                    ?? value(of: source, by: recipes[name], known)
            else {
                outcome.problems.append(Self.request(for: name, source, in: path, recipes[name]))
                continue
            }
            if new.updateValue(value, forKey: source) == nil {
                if case .environment(let variable) = source {
                    variables.append((variable, value))
                } else {
                    try PlainSecretFile.append(value.reveal() + "\n", to: path, isNew: true)
                }
            }
            known.values[name] = value
            outcome.added[path, default: []].append(name)
        }
        if !variables.isEmpty { try store?.add(variables, of: desired.name) }
        // Secrets can share a variable, of which one has been recovered.
        outcome.unrecovered.removeAll { sources[$0].flatMap { new[$0] } != nil }
        return outcome
    }

    private var secretsFile: String? { desired.secretsFile.map(entry.path) }

    private func destination(of source: SecretSource) -> String? {
        if case .file(let path) = source { entry.path(path) } else { secretsFile }
    }

    private func value(
        of source: SecretSource, by recipe: SecretRecipe?, _ known: Secrets
    ) throws -> Secret? {
        if case .environment(let variable) = source, let text = given[variable], !text.isEmpty {
            if let kind = UnresolvedSecret(text) {
                throw Failure(
                    "the environment variable \(variable) looks like \(kind.rawValue); export its value, or unset it"
                )
            }
            return Secret(text)
        }
        switch recipe {
        case .random(let count, let prefix):
            return Secret(prefix + (try randomBytes(count).hexadecimal))
        case .supabaseKey(let key):
            return known[SupabaseKey.signingSecret].map { key.signed(with: $0, at: Moment.seconds) }
        case nil: return nil
        }
    }

    private static func request(
        for name: SecretName, _ source: SecretSource, in path: String, _ recipe: SecretRecipe?
    ) -> String {
        guard recipe == nil else {
            return "the secret \(name) cannot be signed without the secret"
                + " \(SupabaseKey.signingSecret). Declare that secret, and give it a value"
        }
        let start =
            "the secret \(name) cannot be generated, because its value comes from elsewhere."
        guard case .environment(let variable) = source else {
            return "\(start) Save the value as \(path)"
        }
        return SecretsFileEditor.isEncrypted(path)
            ? "\(start) Add \(variable) with: sops edit \(path)"
            : "\(start) Add the line \(variable)=VALUE to \(path)"
    }
}
