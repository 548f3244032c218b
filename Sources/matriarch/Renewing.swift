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
        // An expired certificate that cannot be renewed still blocks its server's start.
        try await renew(in: entry, with: secrets, on: nodes, evenInMaintenance: true)
        if isDryRun { Console.write("The start can only be planned after this renewal.\n") }
        return !isDryRun
    }

    /// Renews the certificates that are due. A failed step ends its run, so each of these servers is then tried
    /// separately: one broken server must not keep the others from getting their certificates.
    func renew(
        in entry: ManifestFiles.Entry, with secrets: Secrets, on nodes: [NodeName],
        evenInMaintenance: Bool = false
    ) async throws {
        let included = evenInMaintenance ? Set(nodes) : []
        func renew(only node: NodeName?) async throws -> Bool {
            do {
                try await reach(in: entry, with: secrets) { _, _ in
                    .certificatesRenewed(including: included, only: node)
                }
                return true
            } catch let failure as Failure where failure.isFailedStep {
                Console.complain([
                    "warning: a certificate was not renewed; see the failed steps above"
                ])
                return false
            }
        }
        if try await !renew(only: nil) {
            for node in nodes { _ = try await renew(only: node) }
        }
    }

    /// - Returns: `nil`, after a warning, if they are not available or make no CA.
    private func secretsOfAuthority(of entry: ManifestFiles.Entry) async -> Secrets? {
        let problems: [String]
        do {
            let secrets = try await entry.resolver().resolve(entry.desired.secretsOfAuthority)
                .secrets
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
