import ArgumentParser
import Core

struct AuthorityCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "authority",
        abstract: "Print the certificate by which applications check the database.",
        discussion: """
            It is no secret. Give it to each application, and have that check the server's name, too:

              matriarch authority cluster.yaml > authority.crt
              psql "host=10.0.0.1 port=5000 sslmode=verify-full sslrootcert=authority.crt"
            """)

    @OptionGroup var manifest: ManifestOptions

    @Flag(
        help: """
            Also print the manifest's authority, which the servers may not have yet. Needs the \
            secrets.
            """)
    var declared = false

    func run() async throws {
        let entry = try manifest.onlyCluster()
        let desired = entry.desired
        guard desired.tls != nil else {
            throw Failure("\(desired.name) has no tls in its manifest: see docs/network.md")
        }
        let secrets = declared ? try await entry.secrets() : nil
        let look = try await ReadingSession.using(desired) {
            try await $0.look(at: desired, withCosts: false)
        }
        let text: String
        do throws(Authority.Problem) {
            text = try look.observed.authorities(with: try Authority(of: desired, secrets))
        } catch {
            throw Failure("\(desired.name): \(error)".safeForTerminal)
        }
        guard !text.isEmpty else {
            throw Failure(
                manifest.typed(
                    look.unseen.isEmpty
                        ? "no server has it yet. First run matriarch apply, or add --declared"
                        : "no server that could be checked has it: see matriarch status"))
        }
        Console.write(text)
    }
}
