/// A protection that a manifest has to declare or decline, because an omitted key must not select the open choice
/// (`docs/decisions/0046`).
package enum Safeguard: Hashable, Sendable, CaseIterable {
    case tls, backups, backupEncryption, updates

    /// The value with which a manifest declines a protection.
    package static let declined = "none"

    /// The safeguard's key in the manifest.
    var path: [String] {
        switch self {
        case .tls: [TLS.service.rawValue]
        case .backups: [Backups.service.rawValue]
        case .backupEncryption: [Backups.service.rawValue, "encryption"]
        case .updates: ["postgres", "updates"]
        }
    }

    /// The protections on which a manifest is silent, although it could declare them.
    static func undecided(in root: View, _ desired: Desired) -> Set<Safeguard> {
        Set(allCases).filter { safeguard in
            let applies =
                switch safeguard {
                case .tls: !desired.etcd.isOfOthers
                case .backups: desired.spiloArchive == nil
                case .backupEncryption: desired.hasBackups
                // Whoever builds an image decides about its packages.
                case .updates: desired.postgres.image.isPublishedSpilo
                }
            return applies && !safeguard.path.reduce(root) { $0[$1] }.isPresent
        }
    }
}

extension Shape {
    /// This shape, or the word that declines it.
    var orDeclined: Shape { .choice([self, .words([Safeguard.declined])]) }
}

extension ManifestTree.Field {
    init(declining safeguard: Safeguard, _ comment: String) {
        self.init(
            key: safeguard.path.last ?? "", value: .literal(Safeguard.declined), comments: [comment]
        )
    }
}

/// Blocks a plan that does more than repair while the manifest leaves data unprotected without saying so.
struct SafeguardStage: Stage {
    let draft: Draft

    func refuse() {
        guard situation.isFirstStart || draft.steps.contains(where: \.changesDefinition) else {
            return
        }
        let undecided = situation.desired.undecided
        if undecided.contains(.tls) {
            block(
                .tls,
                risk:
                    "etcd accepts every host that can reach it, and clients cannot verify the servers",
                declaration: "tls: { ca: managed, clients: require }", secret: TLS.secret)
        }
        if undecided.contains(.backupEncryption) {
            block(
                .backupEncryption, risk: "anyone who can read the bucket can read the data",
                declaration: "encryption: { secret: backup-key }",
                secret: "backup-key")
        }
        // In a running cluster, `verify` judges the actual version.
        if undecided.contains(.updates), situation.isFirstStart {
            block(
                .updates, risk: "PostgreSQL lacks the security fixes since Spilo's release",
                declaration: "updates: \(situation.observed.today ?? "YYYY-MM-DD")")
        }
        if situation.desired.pooler?.dropsLoginSettings == true {
            draft.block(
                code: .unsafeManifest, "pooler.settings.server_reset_query_always",
                seen: "it discards the settings that a client sends at login, such as search_path",
                expected: "session mode for applications that keep state in their sessions",
                remedy: "Remove this setting, and see docs/setup/pooler.md to choose a mode.")
        }
    }

    private func block(
        _ safeguard: Safeguard, risk: String, declaration: String, secret: SecretName? = nil
    ) {
        let path = safeguard.path
        let place = path.count > 1 ? " under \(path[0])" : ""
        let generation = secret.flatMap { name in
            situation.desired.secrets[name] == nil
                ? " The first also needs `\(name): { env: \(situation.desired.name.variablePrefix)\(name.variable) }`"
                    + " under secrets. To generate its value, run matriarch secrets." : nil
        }
        draft.block(
            code: safeguard == .backupEncryption ? .backupUnencrypted : .unsafeManifest,
            path.joined(separator: "."),
            seen: "the manifest omits this key, and without it \(risk)",
            expected: "the manifest to declare or decline it",
            remedy: "Add `\(declaration)` or `\(path.last ?? ""): \(Safeguard.declined)`\(place)."
                + (generation ?? "")
                + (situation.isFirstStart
                    ? "" : " Meanwhile, matriarch start and restart are not blocked."))
    }
}

extension Blocker {
    /// Whether it asks for a decision in the manifest, and so has no bearing on a repair.
    var isOfSafeguard: Bool { code == .unsafeManifest || code == .backupUnencrypted }
}

extension Step {
    /// Whether the step changes what the cluster consists of, as opposed to restoring what it was.
    fileprivate var changesDefinition: Bool {
        !isRenewal
            && causes.contains { cause in
                switch cause {
                case .field, .setting, .leftManifest, .changedDefault: true
                case .missing: action.task is any CatalogTask
                case .broken, .topology: false
                }
            }
    }
}

extension Observed {
    /// The date on the servers' clocks, such as `2027-01-05`.
    var today: String? {
        nodes.values.compactMap { $0.value?.clock }.max().map {
            String(Moments.text(of: $0).prefix(10))
        }
    }
}
