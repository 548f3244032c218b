import LibYAML

/// A secrets file that SOPS has encrypted. The program `sops` does all cryptography; this type reads only the
/// file's structure.
package struct SOPSFile: Sendable {
    /// The formats, by the names that `sops` uses.
    package enum Format: String, Sendable {
        case dotenv, yaml, json

        /// The format of a file whose name says that it is encrypted, such as `shop.sops.yaml`.
        package init?(ofEncryptedFile path: String) {
            let parts = (path.split(separator: "/").last ?? "").split(separator: ".")
            guard parts.dropLast().contains("sops") else {
                return nil
            }
            self = ["env": .dotenv, "json": .json][parts.last ?? ""] ?? .yaml
        }
    }

    /// The contents with Unix line endings and without a byte order mark, as `sops` needs them.
    package let bytes: [UInt8]
    package let format: Format
    /// Whether decrypting may contact a key service at an address that the file chooses.
    package let usesKeyService: Bool
    /// The keys above a variable: `stringData` in a Kubernetes Secret, and none in any other file.
    package let section: [String]
    /// The variables whose values are encrypted.
    package var encryptedVariables: Set<String> { Set(isEncrypted.filter(\.value).keys) }
    /// For each variable that has a value. A rule such as `encrypted_regex` leaves some in plain text.
    private let isEncrypted: [String: Bool]

    /// The problem of a file in plain text under the name of an encrypted one, which people would commit.
    package static let notEncrypted = SecretsFile.Malformed(
        description:
            "is not encrypted by SOPS, although its name says so; encrypt or rename it before you commit"
    )

    private static let marker = "ENC[AES256_GCM,"
    private static let keyServices = ["kms", "gcp_kms", "azure_kv", "hc_vault", "hckms"]

    /// Fails for a file that SOPS has not written.
    package init?(_ file: [UInt8]) {
        guard file.count <= 4 * SecretsFile.maximumBytes,
            let whole = String(validating: file, as: UTF8.self),
            whole.holds(Self.marker)
        else { return nil }
        let lines = whole.trimmingPrefix("\u{feff}").split(omittingEmptySubsequences: false) {
            $0 == "\n" || $0 == "\r\n"
        }
        bytes = Array(lines.joined(separator: "\n").utf8)
        if lines.contains(where: { $0.hasPrefix("sops_mac=") }) {
            let pairs = lines.map { $0.split(separator: "=", maxSplits: 1) }.filter {
                $0.count == 2
            }
            (format, section) = (.dotenv, [])
            usesKeyService = pairs.contains { pair in
                pair[0].hasPrefix("sops_")
                    && Self.keyServices.contains { pair[0].contains("_\($0)_") }
            }
            isEncrypted = Self.encryption(of: pairs.map { (String($0[0]), String($0[1])) })
            return
        }
        guard let root = YAMLStream.parse(bytes).documents.first?.root,
            root["sops"]["mac"].text != nil
        else { return nil }
        format = whole.first { !$0.isWhitespace && $0 != "\u{feff}" } == "{" ? .json : .yaml
        // Go's decoders also accept keys in another case.
        let metadata = root.entries.filter { $0.key.lowercased() == "sops" }.flatMap(\.view.entries)
        let groups = metadata.filter { $0.key.lowercased() == "key_groups" }.flatMap(\.view.items)
        usesKeyService = (metadata + groups.flatMap(\.entries)).contains {
            Self.keyServices.contains($0.key.lowercased()) && !$0.view.items.isEmpty
        }
        section = root["apiVersion"].isPresent && root["metadata"].isMapping ? ["stringData"] : []
        let entries =
            section.isEmpty ? root.entries : root["data"].entries + root["stringData"].entries
        isEncrypted = Self.encryption(of: entries.map { ($0.key, $0.view.text ?? "") })
    }

    private static func encryption(of values: [(String, String)]) -> [String: Bool] {
        Dictionary(values.filter { !$1.isEmpty }.map { (variable($0), $1.hasPrefix(marker)) }) {
            $0 && $1
        }
    }

    /// `sops` keeps the `export` of a converted secrets file as a part of the key.
    private static func variable(_ key: String) -> String { String(key.trimmingPrefix("export ")) }

    /// The problem if the file has any of these variables in plain text, as a clause that follows its name.
    package func exposure(of variables: some Sequence<String>) -> String? {
        let plain = Set(variables.filter { isEncrypted[$0] == false }).sorted()
        return plain.isEmpty
            ? nil
            : "has \(plain.abridged) in plain text; encrypt it again with sops --encrypted-regex '.*', and rotate any secret that was committed"
    }

    /// The variables in what `sops decrypt` has printed as JSON.
    package func variables(inDecrypted output: [UInt8]) throws(SecretsFile.Malformed) -> SecretsFile
    {
        guard let root = try? JSONText.value(of: output), let top = root.object else {
            throw SecretsFile.Malformed(description: "is not one mapping of variables to values")
        }
        var values: [String: Secret] = [:]
        if !section.isEmpty {
            for (name, encoded) in root["data"]?.object ?? [:] {
                let text = encoded.string.flatMap { Base64.decode($0.utf8) }.flatMap {
                    String(validating: $0, as: UTF8.self)
                }
                values[name] = Secret(text ?? "")
            }
        }
        for (key, value) in section.isEmpty ? top : root["stringData"]?.object ?? [:] {
            let name = Self.variable(key)
            switch value {
            case .string(let text): values[name] = Secret(text)
            case .int, .bool: values[name] = Secret(value.canonicalText)
            default: values[name] = Secret("")
            }
        }
        return SecretsFile(values: values)
    }

    /// The input from which `sops encrypt` creates a file with these variables.
    package static func document(of values: [String: Secret]) -> Secret {
        Secret(JSONValue.object(values.mapValues { .string($0.reveal()) }).canonicalText)
    }

    /// The index and the value with which `sops set` adds a variable.
    package func assignment(of value: Secret, to variable: String) -> (index: String, value: Secret)
    {
        (
            (section + [variable]).map { "[\(JSONValue.quote($0))]" }.joined(),
            Secret(JSONValue.quote(value.reveal()))
        )
    }
}
