import ArgumentParser
import Core

struct RenewCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "renew",
        abstract: "Renew due certificates, and change nothing else.",
        discussion: """
            A certificate is due after two thirds of its lifetime. The new certificate has the \
            same CA, names and lifetime, and is loaded without a restart. Pending changes to the \
            manifest are not applied, and blockers do not delay the renewal, so this command is \
            safe to run on a schedule. It needs only the CA's secret.

            Exits with 1 if a server cannot be reached, or if its certificate cannot be renewed.

            Examples:

              matriarch renew cluster.yaml
              matriarch renew clusters/ --yes
            """)

    @OptionGroup var operation: OperationOptions

    func run() async throws {
        var failures: [any Error] = []
        // One cluster's failure must not let the certificates of the others expire.
        let entries: [ManifestFiles.Entry]
        do {
            entries = try operation.manifest.clusters()
        } catch {
            failures.append(error)
            entries = (try? operation.manifest.clusters(skipsInvalid: true)) ?? []
        }
        for entry in entries {
            do { try await renew(entry) } catch { failures.append(error) }
        }
        guard failures.isEmpty else { throw Failure(failures) }
    }

    private func renew(_ entry: ManifestFiles.Entry) async throws {
        let desired = entry.desired
        guard !desired.secretsOfAuthority.isEmpty else {
            let look = try await ReadingSession.using(desired) {
                try await $0.look(at: desired, withCosts: false)
            }
            guard !look.hasCertificatesInUse else {
                throw Failure(
                    "\(desired.name): the servers use certificates, but the manifest has no tls block"
                        + " that names their CA. Restore that block, or apply the manifest")
            }
            return Console.write("Nothing to do: \(desired.name) does not use TLS.\n")
        }
        let secrets = try await entry.secrets(desired.secretsOfAuthority)
        func renewAndCheck() async throws -> Look {
            try await operation.renew(in: entry, with: secrets, on: desired.nodes.map(\.name))
            return try await ReadingSession.using(desired) {
                try await $0.planning(
                    desired, secrets, for: .certificatesRenewed(), options: PlanOptions()
                )
                .look(withCosts: false)
            }
        }
        var look = try await renewAndCheck()
        // A certificate may have become due since the renewal looked at it, which is no failure.
        if !operation.isDryRun, !look.plan.steps.isEmpty { look = try await renewAndCheck() }
        let problems = look.renewalProblems(countingDue: !operation.isDryRun)
        guard problems.isEmpty else {
            throw Failure(problems.map { operation.manifest.typed("\(desired.name): \($0)") })
        }
    }
}
