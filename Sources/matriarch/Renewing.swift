import Adapters
import Core

extension OperationOptions {
    /// Renews the certificates that are due, before containers start with them. The CA's secret is read only then,
    /// and no other secret is. Without it the start goes ahead, unless a certificate has expired.
    ///
    /// - Returns: whether the start can be planned now. In a dry run it has to wait for the renewal.
    func renewCertificates(
        of entry: ManifestFiles.Entry, beforeStarting nodes: [NodeName]
    ) async throws -> Bool {
        let desired = entry.desired
        guard !desired.secretsOfAuthority.isEmpty, !nodes.isEmpty else { return true }
        let goal = Goal.certificatesRenewed(including: Set(nodes))
        let look = try await ReadingSession.using(desired) {
            try await $0.look(at: desired, for: goal, withCosts: false)
        }
        guard !look.plan.steps.isEmpty, let secrets = await secretsOfAuthority(of: entry) else {
            return true
        }
        func renew(only node: NodeName?) async throws -> Bool {
            do {
                try await reach(in: entry, with: secrets) { _, _ in
                    .certificatesRenewed(including: Set(nodes), only: node)
                }
                return true
            } catch let failure as Failure where failure.isFailedStep {
                Console.complain([
                    "warning: a certificate was not renewed; see the failed steps above"
                ])
                return false
            }
        }
        // One broken server must not keep the others from starting. An expired certificate still blocks its start.
        if try await !renew(only: nil) {
            for node in nodes { _ = try await renew(only: node) }
        }
        if isDryRun { Console.write("The start can only be planned after this renewal.\n") }
        return !isDryRun
    }

    /// - Returns: `nil`, after a warning, if they are not available or make no CA.
    private func secretsOfAuthority(of entry: ManifestFiles.Entry) async -> Secrets? {
        let resolver = SecretResolver(
            folder: entry.folder, environment: SSHUser.current().facts.environment)
        let problems: [String]
        do {
            let secrets = try await resolver.resolve(entry.desired.secretsOfAuthority).secrets
            _ = try Authority(of: entry.desired, secrets)
            return secrets
        } catch {
            problems = (error as? SecretsFailure)?.problems ?? ["\(error)"]
        }
        Console.warn(
            problems.map {
                "certificates are due for renewal but cannot be renewed: \($0)".safeForTerminal
            })
        return nil
    }
}
