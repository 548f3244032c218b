import ArgumentParser
import Core

struct SecretsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "secrets",
        abstract: "Generate missing secrets, or recover lost ones.",
        discussion: """
            Run this after you have added a role or a feature to the manifest. New values go into \
            the manifest's secretsFile, or into the secret's own file. These files are readable \
            only by you, and are added to .gitignore. A secretsFile with a name like \
            shop.sops.yaml is encrypted with SOPS instead. Existing values are never changed or \
            printed.

            Supabase's API keys are signed with the secret jwt. Secrets that another system \
            issues, such as S3 credentials, cannot be generated. If one of them is missing, the \
            command says where to put it, and exits with 1.

            With --recover, nothing is generated. The missing secrets are read from the servers, \
            which are not changed. For each secret that they do not have, the command says what \
            the loss costs, and exits with 1.

            Examples:

              matriarch secrets cluster.yaml
              matriarch secrets cluster.yaml --recover
            """)

    @OptionGroup var manifest: ManifestOptions

    @Flag(help: "Read the missing secrets from the running cluster instead of generating them.")
    var recover = false

    func run() async throws {
        // A user may have the key of only some clusters.
        var failures: [any Error] = []
        for entry in try manifest.clusters() {
            do { try await complete(entry) } catch { failures.append(error) }
        }
        guard failures.isEmpty else { throw failures.count == 1 ? failures[0] : Failure(failures) }
    }

    private func complete(_ entry: ManifestFiles.Entry) async throws {
        let name = entry.desired.name
        let found = recover ? try await Self.secretsOnServers(of: entry.desired) : nil
        let outcome = try await SecretGenerator(entry: entry, recovered: found?.secrets).run()
        for (path, names) in outcome.added.sorted(by: { $0.key < $1.key }) {
            let list = names.map(\.rawValue).joined(separator: ", ")
            let done = recover ? "recovered \(list) into" : "added \(list) to"
            Console.write("\(name): \(done) \(path).".safeForTerminal + "\n")
        }
        let remaining = outcome.problems + outcome.unrecovered.compactMap { found?.loss(of: $0) }
        if outcome.added.isEmpty {
            if remaining.isEmpty { Console.write("\(name): no secret is missing.\n") }
        } else if !recover {
            let keep =
                outcome.added.keys.allSatisfy(SecretsFileEditor.isEncrypted) ? "Commit" : "Back up"
            Console.show(
                "\(keep) the new values. The next apply puts them into effect. If the previous values were"
                    + " lost rather than removed on purpose, delete the new ones and use --recover.\n"
            )
        }
        guard remaining.isEmpty else {
            throw Failure(remaining.map { "\(name): \($0)".safeForTerminal })
        }
    }

    private static func secretsOnServers(of desired: Desired) async throws -> RecoveredSecrets {
        let look = try await ReadingSession.using(desired) { try await $0.locate(desired) }
        do throws(BlueprintError) {
            return try RecoveredSecrets(desired, in: look.observed)
        } catch {
            throw Failure(error.problems.map { "\(desired.name): \($0)".safeForTerminal })
        }
    }
}
