import ArgumentParser
import Core

struct SecretsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "secrets",
        abstract: "Generate the secrets that a manifest still lacks.",
        discussion: """
            Run this after you have added a role or a feature to the manifest. New values go into \
            the manifest's secretsFile, or into the secret's own file. These files are readable \
            only by you, and are added to .gitignore. Existing values are never changed or printed, \
            and no server is contacted.

            Supabase's API keys are signed with the secret jwt. Secrets that another system \
            issues, such as S3 credentials, cannot be generated. If one of them is missing, the \
            command says where to put it, and exits with 1.

            Examples:

              matriarch secrets cluster.yaml
            """)

    @OptionGroup var manifest: ManifestOptions

    func run() async throws {
        var problems: [String] = []
        for entry in try manifest.clusters() {
            let name = entry.desired.name
            let outcome = try await SecretGenerator(entry: entry).run()
            for (path, names) in outcome.added.sorted(by: { $0.key < $1.key }) {
                let list = names.map(\.rawValue).joined(separator: ", ")
                Console.write("\(name): added \(list) to \(path).".safeForTerminal + "\n")
            }
            if !outcome.added.isEmpty {
                Console.show(
                    "Back up the new values. The next apply puts them into effect. If the previous values were"
                        + " lost rather than removed on purpose, restore them before you apply.\n")
            } else if outcome.problems.isEmpty {
                Console.write("\(name): no secret is missing.\n")
            }
            problems += outcome.problems.map { "\(name): \($0)" }
        }
        guard problems.isEmpty else { throw Failure(problems) }
    }
}
