/// Secrets that containers run with, by the names that a manifest gives them. Their values stay in memory.
struct FoundSecrets {
    /// Where a value stands.
    struct Place {
        var node: Node
        var container: ObservedContainer
        var variable: String
        var form = Form.whole

        enum Form: Equatable {
            case whole
            /// In `scheme://user:PASSWORD@host`.
            case address
            /// The same, with signs that an address has to escape.
            case escapedAddress
            /// In `restapi.authentication` of a SPILO_CONFIGURATION.
            case patroni
            /// Among other settings, where no short command finds it.
            case amid
            /// In a file of shell assignments on the server, which is read with `setting` (`NAME=VALUE`).
            case shellFile(path: String, setting: String)
        }

        /// Whether a command can tell it from the rest of a text in JSON.
        func hasAlone(password: String) -> Bool {
            guard case .plain(let text)? = container.environment[variable] else { return false }
            let key = #""password":""#
            return text.reveal().ranges(of: key).count == 1
                && text.reveal().contains("\(key)\(password)\"")
        }
    }

    private(set) var values: [SecretName: Secret] = [:]
    private(set) var places: [SecretName: Place] = [:]

    /// - Returns: whether the name has this value now.
    mutating func add(_ name: SecretName, _ value: String, at place: Place) -> Bool {
        if let known = values[name] {
            guard known.reveal() == value else { return false }
            // A whole variable is easier to read back.
            if case .whole? = places[name]?.form { return true }
        }
        values[name] = Secret(value)
        places[name] = place
        return true
    }

    /// The name of a value; a new one that resembles `wanted` where it has none yet.
    mutating func name(
        of value: String, like wanted: String, at place: Place
    ) -> SecretName {
        if !SecretLooks.isEveryday(value),
            let known = values.filter({ $0.value.reveal() == value }).keys.min()
        {
            _ = add(known, value, at: place)
            return known
        }
        let plain = String(
            wanted.lowercased().map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "-" })
        let first = plain.isIdentifier(with: "-_") ? plain : "secret-\(plain)"
        var (name, number) = (SecretName(first), 1)
        while sharesVariable(name) || !add(name, value, at: place) {
            number += 1
            name = SecretName("\(first)-\(number)")
        }
        return name
    }

    /// `jwt` and `jwt-secret` would both be read from `JWT_SECRET`.
    private func sharesVariable(_ name: SecretName) -> Bool {
        let usual = ["superuser", "replication"] + Secrets.made(for: Components.everyKind)
        return (usual + values.keys).contains { $0 != name && $0.variable == name.variable }
    }

    mutating func keep(where isNeeded: (SecretName) -> Bool) {
        values = values.filter { isNeeded($0.key) }
        places = places.filter { isNeeded($0.key) }
    }

    /// Those that a person has to find.
    var hidden: [(name: SecretName, service: ServiceName)] {
        places.filter { !$0.value.canBeTyped }.sorted { $0.key < $1.key }
            .map { ($0.key, $0.value.container.service) }
    }

    /// `export SUPERUSER_PASSWORD="$(…)"` for each.
    var exports: [String] {
        places.sorted { $0.key < $1.key }.filter(\.value.canBeTyped).map { name, place in
            // The shell takes away the line's end that a key of several lines may have.
            let end = values[name]?.reveal().hasSuffix("\n") == true ? "$'\\n'" : ""
            return "export \(name.variable)=\"$(\(place.command))\"\(end)"
        }
    }
}

extension SecretName {
    /// The variable that the manifest takes it from.
    var variable: String {
        let text = rawValue.uppercased().replacing("-", with: "_")
        if ["PASSWORD", "SECRET", "KEY", "TOKEN"].contains(where: text.contains) { return text }
        let isPassword =
            ["superuser", "replication", "patroni"].contains(rawValue)
            || DatabaseText.loginRoleNames.contains(rawValue)
        return text + (isPassword ? "_PASSWORD" : "_SECRET")
    }
}

extension FoundSecrets.Place {
    /// S14: what a server says of its containers never acts in the shell of who pastes it.
    fileprivate var canBeTyped: Bool {
        if case .shellFile(let path, _) = form, !path.utf8.areLettersDigits(or: "/._-") {
            return false
        }
        return form != .amid && variable.isIdentifier(with: "_") && container.id.isName(with: "-_")
    }

    /// A command for the user's own shell that prints the value.
    var command: String {
        let ssh = node.ssh
        let login = (ssh.user.map { "\($0)@" } ?? "") + node.address
        let docker = (ssh.sudo ? "sudo " : "") + "docker"
        // It would read the lines that are pasted after it.
        let way = "ssh -n \(ssh.port.map { "-p \($0) " } ?? "")\(login)"
        let id = container.id.prefix(12)
        // Other images may have no program that prints it.
        let isMember = container.image.isOfPostgres && container.state == .running
        let started = OwnEntrypoint.reading.replacing("$", with: "\\$")
        let print =
            if container.setByEntrypoint?.contains(variable) == true {
                "\(way) \"\(docker) exec \(id) sh -c '\(started)'\" | tr '\\0' '\\n'"
                    + " | sed -n 's/^\(variable)=//p'"
            } else if isMember {
                "\(way) \(docker) exec \(id) printenv \(variable)"
            } else {
                "\(way) \"\(docker) inspect -f '\(template)' \(id)\""
            }
        return switch form {
        case .whole, .amid: print
        case .shellFile(let path, let setting):
            "\(way) \"\(ssh.sudo ? "sudo " : "")sh -c 'set -a; \(setting); . \(path); printenv \(variable)'\""
        case .address: "\(print) | \(password)"
        case .escapedAddress: "\(print) | \(password) | perl -pe 's/%(..)/chr hex $1/ge'"
        case .patroni: "\(print) | sed -n 's/.*\"password\":\"\\([^\"]*\\)\".*/\\1/p'"
        }
    }

    /// For docker: the value of one variable, which may have several lines.
    private var template: String {
        let name = #"(index (split . \"=\") 0)"#
        return #"{{range .Config.Env}}{{if eq \#(name) \"\#(variable)\"}}"#
            + "{{slice . \(variable.utf8.count + 1)}}{{end}}{{end}}"
    }

    /// Of an address.
    private var password: String { "sed 's|^[^:]*://[^:]*:||; s|@[^@]*$||'" }
}

extension Template {
    /// The secrets with which it makes this text; `nil`: it never does.
    func secrets(in text: String, _ database: DatabaseEndpoint?) -> [SecretName: String]? {
        var found: [SecretName: String] = [:]
        var rest = text[...]
        for (index, segment) in segments.enumerated() {
            switch segment {
            case .literal(let literal):
                guard rest.hasPrefix(literal) else { return nil }
                rest = rest.dropFirst(literal.count)
            case .database(let fact):
                guard let value = database?.text(fact), rest.hasPrefix(value) else { return nil }
                rest = rest.dropFirst(value.count)
            case .hashedSecret: return nil
            case .secret(let name), .encodedSecret(let name):
                var end = rest.endIndex
                if case .literal(let next)? = segments.dropFirst(index + 1).first {
                    guard let place = rest.firstRange(of: next) else { return nil }
                    end = place.lowerBound
                }
                var value = String(rest[..<end])
                if segment == .encodedSecret(name) {
                    let plain = value.percentDecoded
                    guard plain.percentEncoded == value else { return nil }
                    value = plain
                }
                guard !value.isEmpty, found[name] == nil || found[name] == value else { return nil }
                found[name] = value
                rest = rest[end...]
            }
        }
        return rest.isEmpty ? found : nil
    }
}

extension String {
    /// Without the escapes of an address.
    var percentDecoded: String {
        var (bytes, rest) = ([UInt8](), Array(utf8)[...])
        while let byte = rest.popFirst() {
            let digits = rest.prefix(2)
            if byte == UInt8(ascii: "%"), digits.count == 2, digits.allSatisfy(\.isHexDigit),
                let value = UInt8(String(decoding: digits, as: UTF8.self), radix: 16)
            {
                bytes.append(value)
                rest = rest.dropFirst(2)
            } else {
                bytes.append(byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension ClusterName {
    /// The start of the variables that hold this cluster's secrets, such as `SHOP_`.
    package var variablePrefix: String {
        (rawValue.first?.isLetter == true ? "" : "CLUSTER_")
            + rawValue.uppercased().replacing("-", with: "_") + "_"
    }
}
