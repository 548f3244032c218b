import ArgumentParser
import Core

struct PrepareCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prepare", abstract: "Make bare Debian or Ubuntu servers ready for a cluster.",
        discussion: """
            Installs docker with compose, sets limits, has the clock follow a time server, and turns \
            on security updates that never restart Postgres. Shows its plan first. It restarts no \
            container, and does nothing where all is there. Needs no secret.

              matriarch prepare cluster.yaml
              matriarch prepare cluster.yaml --key pipeline.pub --look-key support.pub
            """)

    @OptionGroup var operation: OperationOptions

    @Option(
        help: ArgumentHelp(
            "A public key that may log in as the user matriarch, who has sudo. May be repeated.",
            valueName: "file"), completion: .file(extensions: ["pub"]))
    var key: [String] = []

    @Option(
        help: ArgumentHelp(
            "A public key that sees load, disks and containers as the user matriarch-look, and can do"
                + " nothing else. May be repeated.", valueName: "file"),
        completion: .file(extensions: ["pub"]))
    var lookKey: [String] = []

    func run() async throws {
        let (keys, lookingKeys) = (try key.flatMap(Self.read), try lookKey.flatMap(Self.read))
        try await operation.reach(asking: { _, _ in
            .prepared(ServerSetup(keys: keys, lookingKeys: lookingKeys))
        })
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
