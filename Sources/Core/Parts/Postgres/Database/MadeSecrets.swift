import LibCrypto

/// Passwords that a manifest need not have a secret for: they are made from the superuser's.
extension Secrets {
    static func made(for parts: [any DeclaredPart.Type]) -> [SecretName] {
        [Postgres.patroniSecret] + parts.flatMap { $0.roles.values.sorted() }
    }

    package static func made(for desired: Desired) -> [SecretName] {
        made(for: desired.components.all.map { type(of: $0) })
    }

    /// With those that are missing, the same on every machine.
    /// - Parameter parts: `nil`: those of the cluster.
    package func completed(
        for desired: Desired, with parts: [any DeclaredPart.Type]? = nil
    ) -> Secrets {
        guard let superuser = self[desired.postgres.superuserSecret] else { return self }
        var all = self
        for name in parts.map(Self.made) ?? Self.made(for: desired) where all[name] == nil {
            // It is sent inside SSH only, and each plan makes it: a few milliseconds have to do.
            let key = Digest.scrypt(
                superuser.reveal().utf8, salt: "\(name) of \(desired.identity)".utf8, cost: 2048)
            all.values[name] = Secret(key.hexadecimal)
        }
        return all
    }
}
