import ArgumentParser
import Core

struct CACommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ca",
        abstract: "Print the CA certificate for client applications.",
        discussion: """
            Applications use the certificate of the cluster's certificate authority (CA) to \
            verify the database server. The certificate is not secret. Give it to each \
            application, and use sslmode=verify-full so that the server's name is verified too.

            Examples:

              matriarch ca cluster.yaml > ca.crt
              psql "host=10.0.0.1 port=5000 sslmode=verify-full sslrootcert=ca.crt"
            """)

    @OptionGroup var manifest: ManifestOptions

    @Flag(
        help: """
            Also print the CA certificate that the manifest declares, which the servers may not \
            have yet. Requires the secrets.
            """)
    var declared = false

    func run() async throws {
        let entry = try manifest.onlyCluster()
        let desired = entry.desired
        guard desired.tls != nil else {
            throw Failure(
                "the manifest of \(desired.name) has no `tls` section; see docs/operate/tls.md")
        }
        let secrets = declared ? try await entry.secrets() : nil
        Console.write(try await manifest.caCertificate(of: desired, declaredBy: secrets))
    }
}

extension ManifestOptions {
    /// The CA certificates that all reachable servers trust, in PEM format.
    /// - Parameter secrets: also includes the CA that the manifest declares.
    func caCertificate(of desired: Desired, declaredBy secrets: Secrets? = nil) async throws
        -> String
    {
        let look = try await ReadingSession.using(desired) { try await $0.locate(desired) }
        let text: String
        do throws(Authority.Problem) {
            text = try look.observed.authorities(with: try Authority(of: desired, secrets))
        } catch {
            throw Failure("\(desired.name): \(error)".safeForTerminal)
        }
        guard !text.isEmpty else {
            throw Failure(
                typed(
                    look.unseen.isEmpty
                        ? "no server has the CA certificate yet. Run matriarch apply first,"
                            + " or print the certificate with matriarch ca … --declared"
                        : "no reachable server has the CA certificate; see matriarch status"))
        }
        return text
    }
}
