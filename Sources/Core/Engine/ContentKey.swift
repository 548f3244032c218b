import LibCrypto
import Synchronization

/// Fingerprints of the files in a plan that is reviewed.
///
/// Those of files with secrets are keyed by all of the cluster's secrets together, so that none of
/// them can be guessed from a plan alone (S10). Who knows all but one could try that one: scrypt makes
/// each try slow. The same secrets give the same key on every machine.
package final class ContentKey: Sendable {
    private let cluster: ClusterName
    private let secrets: Secrets
    private let cost: UInt64
    /// Made when first needed: most plans write no file with a secret.
    private let key = Mutex<[UInt8]?>(nil)

    /// - Parameter cost: as `Digest.scrypt` has it; less for worlds whose secrets are none.
    package init(_ cluster: ClusterName, _ secrets: Secrets, cost: UInt64 = 16384) {
        self.cluster = cluster
        self.secrets = secrets
        self.cost = cost
    }

    @Sendable func fingerprint(_ content: ResolvedText) -> String {
        let text = content.reveal().utf8
        let digest =
            content.isSensitive
            ? Digest.hmacSHA256(key: derivedKey(), message: text) : Digest.sha256(text)
        return digest.hexadecimal
    }

    private func derivedKey() -> [UInt8] {
        key.withLock { key in
            if let key { return key }
            let all = secrets.values.sorted { $0.key < $1.key }
                .map { "\($0.key)=\($0.value.reveal())\0" }.joined()
            let salt = "matriarch plan \(cluster)".utf8
            let made = Digest.scrypt(all.utf8, salt: salt, cost: cost)
            key = made
            return made
        }
    }
}
