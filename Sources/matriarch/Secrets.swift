import Adapters
import Core

extension ManifestFiles.Entry {
    /// The values of the secrets that a plan needs, checked. They stay in memory.
    func secrets(warns: Bool = true) async throws(Failure) -> Secrets {
        let resolver = SecretResolver(
            folder: folder, environment: SSHUser.current().facts.environment)
        let resolved: ResolvedSecrets
        do throws(SecretsFailure) {
            resolved = try await resolver.resolve(desired.neededSecrets)
        } catch {
            throw Failure(error.problems.map { "\(desired.name): \($0)".safeForTerminal })
        }
        let warnings =
            resolved.warnings + RuntimeChecks.warnings(about: resolved.secrets, for: desired)
        if warns { Console.complain(warnings.map { "warning: \($0)".safeForTerminal }) }
        let problems = RuntimeChecks.problems(of: resolved.secrets, for: desired)
        guard problems.isEmpty else {
            throw Failure(problems.map { "\(desired.name): \($0)".safeForTerminal })
        }
        return resolved.secrets.completed(for: desired)
    }

    /// By a command, whoever can merge would run anything on this machine.
    func refuseCommands(by what: String) throws(Failure) {
        for case (let name, .command) in desired.neededSecrets.sorted(by: { $0.key < $1.key }) {
            throw Failure(
                "\(desired.name): the secret \(name) comes from a command, which \(what) refuses."
                    + " Take it from a variable or a file", ending: .refused)
        }
    }
}
