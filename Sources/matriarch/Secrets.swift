import Adapters
import Core

extension ManifestFiles.Entry {
    /// A path from the manifest, as seen from the current directory.
    func path(_ written: String) -> String {
        written.hasPrefix("/") || folder == "." ? written : "\(folder)/\(written)"
    }

    /// What reads this cluster's secrets.
    /// - Parameter isUnattended: reads only regular files, and gives up on a file system that hangs.
    func resolver(
        environment: [String: String] = SSHUser.current().facts.environment,
        isUnattended: Bool = false
    ) -> SecretResolver {
        SecretResolver(
            folder: folder, environment: environment, secretsFile: desired.secretsFile,
            isUnattended: isUnattended)
    }

    /// The values of only these secrets.
    func secrets(_ sources: [SecretName: SecretSource]) async throws(Failure) -> Secrets {
        do throws(SecretsFailure) {
            let resolved = try await resolver().resolve(sources)
            Console.warn(resolved.warnings)
            return resolved.secrets
        } catch {
            throw Failure(error.problems.map { "\(desired.name): \($0)".safeForTerminal })
        }
    }

    /// Warnings about the secrets file, unresolved references, and Supabase's API keys, as far as these are available.
    /// The manifest may not have been reviewed, so neither a command nor `sops` is run.
    func secretWarnings() async -> [Problem] {
        let keys =
            desired.hasSupabase
            ? SupabaseKey.allCases.map(\.secret) + [SupabaseKey.signingSecret] : []
        let sources = desired.secrets.filter { name, source in
            switch source {
            case .environment: true
            case .file: keys.contains(name)
            case .command: false
            }
        }
        let survey = await resolver(isUnattended: true).survey(sources, decrypts: false)
        var warnings = survey.secrets.unresolved.mapValues { "\($0). \(UnresolvedSecret.remedy)" }
        if desired.hasSupabase {
            warnings.merge(SupabaseKey.warnings(about: survey.secrets, at: Moment.seconds)) {
                first, _ in first
            }
        }
        if let conflict = sharingConflict(stored: survey.stored) {
            warnings[conflict.secret] = conflict.text
        }
        if let problem = survey.fileProblem, let first = sources.keys.min() {
            warnings[first] = problem
        }
        return warnings.sorted { $0.key < $1.key }.map {
            ManifestDecoder.warning($1, atSecret: $0, of: desired.name, in: bytes, file: file)
        }
    }

    /// The values of the secrets that a plan needs, checked. They stay in memory.
    func secrets() async throws(Failure) -> Secrets {
        do throws(SecretsFailure) {
            return try await resolveSecrets(isUnattended: false)
        } catch {
            throw Failure(error.problems.map { "\(desired.name): \($0)".safeForTerminal })
        }
    }

    /// The same, with problems that do not name the cluster.
    /// - Parameter isUnattended: for the controller, which reads only regular files and prints no warnings.
    func resolveSecrets(isUnattended: Bool) async throws(SecretsFailure) -> Secrets {
        let resolved = try await resolver(isUnattended: isUnattended).resolve(desired.neededSecrets)
        if let conflict = sharingConflict(stored: resolved.stored) {
            throw SecretsFailure(problems: [conflict.text])
        }
        var warnings =
            resolved.warnings + RuntimeChecks.warnings(about: resolved.secrets, for: desired)
        if desired.hasSupabase {
            warnings += SupabaseKey.warnings(about: resolved.secrets, at: Moment.seconds).values
                .sorted()
        }
        if !isUnattended { Console.warn(warnings) }
        let problems = RuntimeChecks.problems(of: resolved.secrets, for: desired)
        guard problems.isEmpty else { throw SecretsFailure(problems: problems) }
        return resolved.secrets.completed(for: desired)
    }

    /// A job that applies one file has the same environment as the job for the file beside it.
    private func sharingConflict(stored: Set<String>) -> (secret: SecretName, text: String)? {
        let owners =
            secretOwners
            ?? SecretOwners(
                ManifestFiles.clusters(in: folder))
        return owners.conflict(of: desired, stored: stored)
    }

    /// By a command, whoever can merge would run anything on this machine.
    func refuseCommands(by what: String) throws(Failure) {
        for case (let name, .command) in desired.neededSecrets.sorted(by: { $0.key < $1.key }) {
            throw Failure(
                "\(desired.name): the secret \(name) comes from a command, which \(what)"
                    + " does not allow. Read the secret from an environment variable or a file",
                ending: .refused)
        }
    }
}
