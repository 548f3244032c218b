import ArgumentParser
import Core

struct PrepareCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prepare",
        abstract: "Set up new Debian or Ubuntu servers for a cluster.",
        discussion: """
            Installs Docker and Docker Compose, sets system limits, enables time synchronization, and \
            enables automatic security updates that never restart PostgreSQL. The plan is shown \
            first. No container is restarted, and a server that is already set up is not changed. \
            No secrets are needed.

            Examples:

              matriarch prepare cluster.yaml
              matriarch prepare cluster.yaml --key pipeline.pub --read-only-key support.pub
            """)

    @OptionGroup var operation: OperationOptions

    @Option(
        help: ArgumentHelp(
            """
            An SSH public key to authorize for the user matriarch, which has sudo privileges. \
            May be repeated.
            """,
            valueName: "file"), completion: .file(extensions: ["pub"]))
    var key: [String] = []

    @Option(
        help: ArgumentHelp(
            """
            An SSH public key to authorize for the user matriarch-look, which can only view \
            load, disks and containers. May be repeated.
            """, valueName: "file"),
        completion: .file(extensions: ["pub"]))
    var readOnlyKey: [String] = []

    func run() async throws {
        let keys = try key.flatMap(Self.read)
        let lookingKeys = try readOnlyKey.flatMap(Self.read)
        try await operation.run {
            try await $0.reach(.prepared(ServerSetup(keys: keys, lookingKeys: lookingKeys)))
        }
    }

    private static func read(_ path: String) throws(Failure) -> [PublicKey] {
        let text = String(decoding: try LocalFile.read(path).prefix(1 << 16), as: UTF8.self)
        guard let keys = PublicKey.all(in: text) else {
            throw Failure(
                "\(path.safeForTerminal) is not a public key; expected a file such as id_ed25519.pub,"
                    + " with up to 20 keys and no options", ending: .usage)
        }
        return keys
    }
}
