@testable package import Core

extension Desired {
    /// As a manifest has it with `backups` in it, in a bucket of its own.
    package mutating func keepBackups(_ adjust: (inout Backups) -> Void = { _ in }) {
        var backups = Backups.standard
        backups.store = Backups.Store(
            endpoint: "https://store.example:9000", bucket: "copies", accessKey: "access-key",
            secretKey: "secret-key")
        adjust(&backups)
        for name in backups.secretNames { secrets[name] = .environment("BACKUPS") }
        components[Backups.self] = backups
        backups.add(to: &postgres)
    }
}

extension Secrets {
    /// With those that `keepBackups` needs.
    package var withBackups: Secrets {
        let more: [SecretName: Secret] = [
            "access-key": Secret("s3cret-access"), "secret-key": Secret("s3cret-key"),
        ]
        return Secrets(values.merging(more) { own, _ in own })
    }
}

extension Observed {
    /// What the program in the members' containers says on a server.
    package mutating func tellOfBackups(_ answer: String, on node: NodeName) throws {
        components[Backups.service, default: [:]][node] = .known(
            try JSONText.value(of: Array(answer.utf8)))
    }
}
