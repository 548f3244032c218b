import FoundationEssentials
import LibCrypto

/// A user's public key for SSH, without its comment.
package struct PublicKey: Hashable, Sendable {
    /// As authorized_keys has it.
    let line: String
    /// As `ssh-keygen -l` prints it.
    let fingerprint: String

    /// Those of a file such as id_ed25519.pub; `nil`: it has none, or anything else.
    package static func all(in text: String) -> [PublicKey]? {
        let lines = text.drop { $0 == "\u{feff}" }.split(whereSeparator: \.isNewline)
            .map { $0.split(whereSeparator: \.isWhitespace) }
            .filter { $0.first?.hasPrefix("#") == false }
        let keys = lines.compactMap(PublicKey.init)
        return keys.count == lines.count && (1...20).contains(keys.count) ? keys : nil
    }

    private init?(_ words: [Substring]) {
        // Its bytes begin with its kind, after the length of that.
        guard words.count > 1, words[0].utf8.areLettersDigits(or: "-@."), words[1].count < 3000,
            let bytes = Data(base64Encoded: String(words[1])),
            bytes.dropFirst(4).starts(with: words[0].utf8)
        else { return nil }
        line = "\(words[0]) \(bytes.base64EncodedString())"
        fingerprint =
            "SHA256:" + Data(Digest.sha256(bytes)).base64EncodedString().filter { $0 != "=" }
    }
}
