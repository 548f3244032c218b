/// What a text of the manifest must look like: for a message, for editors and for the decoder.
struct TextRule: Sendable {
    /// Completes "expected …".
    var expectation: String
    /// The same as a regular expression that JSON Schema, editors and the tests can run.
    var pattern: String?
    var maximumLength: Int?
    /// Line breaks and tabs are part of the text.
    var isMultiline = false
    /// A text that does not fit may be shown: it is no secret in the wrong place.
    var isShown = true
    /// The text names a file of this machine, relative to the file in which it is written.
    var isLocalPath = false
    var accepts: @Sendable (String) -> Bool = { _ in true }
    /// Says more of a text that was not accepted.
    var hint: @Sendable (String) -> String? = { _ in nil }
    /// The more exact place of what was not accepted, completing "has …".
    var fault: @Sendable (String) -> String? = { _ in nil }

    func isMet(by text: String) -> Bool {
        if let maximumLength, text.unicodeScalars.count > maximumLength { return false }
        return accepts(text)
    }
}

extension TextRule {
    static let name = TextRule(
        expectation:
            "a name of at most 63 lowercase letters, digits and hyphens, with no hyphen at either end",
        pattern: "^[a-z0-9]([a-z0-9-]*[a-z0-9])?$", maximumLength: 63,
        accepts: { $0.isWholeName(with: "-") && $0 == $0.lowercased() })

    static let projectName = TextRule(
        expectation: "a Compose project name of lowercase letters, digits, hyphens and underscores",
        pattern: "^[a-z0-9][a-z0-9_-]*$", maximumLength: 63,
        accepts: { $0.isName(with: "-_") && $0 == $0.lowercased() })

    static let secretName = TextRule(
        expectation: "a secret name of letters, digits, hyphens and underscores",
        pattern: "^[A-Za-z_][A-Za-z0-9_-]*$", maximumLength: 128,
        accepts: { $0.isIdentifier(with: "-_") })

    static let environmentName = TextRule(
        expectation: "an environment variable name of letters, digits and underscores",
        pattern: "^[A-Za-z_][A-Za-z0-9_]*$", maximumLength: 256,
        accepts: { $0.isIdentifier(with: "_") })

    /// A variable that holds a secret: what stands in its place may be the secret itself.
    static let secretVariable: TextRule = {
        var rule = environmentName
        rule.isShown = false
        rule.hint = { text in
            text.hasPrefix("$")
                ? "write the variable's name, without $"
                : "write the variable's name, not its value"
        }
        return rule
    }()

    static let databaseName = TextRule(
        expectation: "a database name of at most 63 letters, digits, hyphens and underscores",
        pattern: "^[A-Za-z_][A-Za-z0-9_-]*$", maximumLength: 63,
        accepts: { $0.isIdentifier(with: "-_") })

    static let slotName = TextRule(
        expectation: "a name of at most 63 lowercase letters, digits and underscores",
        pattern: "^[a-z0-9_]+$", maximumLength: 63,
        accepts: { text in
            !text.isEmpty && text.utf8.areLettersDigits(or: "_") && text == text.lowercased()
        })

    static let userName = TextRule(
        expectation: "a user name", pattern: "^[A-Za-z_][A-Za-z0-9_.-]*\\$?$", maximumLength: 32,
        accepts: { text in
            let name = text.hasSuffix("$") ? String(text.dropLast()) : text
            return name.isIdentifier(with: "-._")
        })

    static let address = TextRule(
        expectation: "a host name or an IP address",
        pattern:
            "^([A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?|[0-9A-Fa-f]{0,4}(:[0-9A-Fa-f.]*){2,8})$",
        maximumLength: 253,
        accepts: { $0.isAddressLiteral || $0.isWholeName(with: "-._") && $0.addressFault == nil },
        hint: { text in
            if text.hasPrefix("["), text.hasSuffix("]") { return "write it without the brackets" }
            if text.contains("@") { return "set the user in ssh.user" }
            return text.hasPortOrBrackets ? "set the port in ssh.port" : text.addressFault
        })

    static let directory = TextRule(
        expectation:
            "an absolute path such as /srv/data, without special characters, .. or a trailing slash",
        pattern: "^(/(?!\\.{1,2}(/|$))[A-Za-z0-9._-]+)+$", maximumLength: 255,
        accepts: { text in
            guard text.hasPrefix("/") else { return false }
            return text.dropFirst().utf8.split(separator: 0x2f, omittingEmptySubsequences: false)
                .allSatisfy { part in
                    !part.isEmpty && !part.elementsEqual(".".utf8) && !part.elementsEqual("..".utf8)
                        && part.areLettersDigits(or: "-._")
                }
        })

    /// The folder of a disk. What is made in it has names of members, and counts too.
    static let disk: TextRule = {
        var rule = directory
        rule.expectation += ", at most 120 characters long"
        rule.maximumLength = 120
        return rule
    }()

    static let fingerprint = TextRule(
        expectation: "a host key fingerprint as ssh prints it: SHA256: followed by 43 characters",
        pattern: "^SHA256:[A-Za-z0-9+/]{43}$",
        accepts: { text in
            text.hasPrefix("SHA256:") && text.utf8.count == 50
                && text.utf8.dropFirst(7).areLettersDigits(or: "+/")
        },
        hint: { text in
            text.hasPrefix("MD5:") ? "ssh-keygen -l -f FILE prints the SHA256 form" : nil
        })

    static let jump = TextRule(
        expectation: "a jump host such as admin@bastion:22, or several separated by commas",
        pattern: "^[A-Za-z0-9._@:,\\[\\]-]+$", maximumLength: 1024,
        accepts: {
            !$0.isEmpty && $0.utf8.areLettersDigits(or: "._@:,[]-") && jumpFault($0) == nil
        },
        hint: jumpFault)

    private static func jumpFault(_ text: String) -> String? {
        JumpHop.list(text)?.lazy.compactMap(\.host.faultAsHost).first
    }

    static let quantity = TextRule(
        expectation: "a size with a unit, such as 512MiB or 2GiB",
        pattern: "^(?=[0-9]*[1-9])[0-9]{1,18}(B|[KMGT]i?B)$",
        accepts: { ByteCount(quantity: $0) != nil },
        hint: { text in
            if text.utf8.allSatisfy(\.isDigit) { return "add a unit" }
            let unit = text.drop { $0.isNumber }
            let isTooLarge =
                text.contains { "1"..."9" ~= $0 } && ByteCount(quantity: "1\(unit)") != nil
            return isTooLarge ? "the value is too large" : nil
        })

    static let duration = TextRule(
        expectation: "a duration such as 500ms, 30s, 10m, 1h30m or 1d",
        pattern: "^(?=.*[1-9])([0-9]{1,4}w)?([0-9]{1,5}d)?"
            + "([0-9]{1,9}h)?([0-9]{1,9}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$",
        accepts: { Duration(written: $0) != nil },
        hint: { $0.utf8.allSatisfy(\.isDigit) ? "add a unit" : nil })

    /// Any text on one line, empty or not.
    static let line = TextRule(expectation: "a single-line string", pattern: "^.*$")

    /// Text on one line that is there for something.
    static let word = TextRule(
        expectation: "a non-empty single-line string", pattern: "^.+$",
        accepts: { !$0.isEmpty })

    static let localPath = TextRule(
        expectation: word.expectation, pattern: word.pattern, isLocalPath: true,
        accepts: word.accepts)

    /// An argument of a command, which may be a whole script.
    static let argument = TextRule(expectation: "a string", isMultiline: true)
}

extension String {
    /// Whether this is written like `db:5432` or `[fd00::1]`. An IPv6 address alone has at least two colons.
    var hasPortOrBrackets: Bool { hasPrefix("[") || utf8.count { $0 == UInt8(ascii: ":") } == 1 }

    /// Like `addressFault`, but a number alone is a name, as an SSH alias or a container's ID can be.
    fileprivate var faultAsHost: String? { utf8.allSatisfy(\.isDigit) ? nil : addressFault }

    /// Why the host of a URL, or of `host:port`, is not the IP address that it looks like; `nil` if it is valid or
    /// a host name.
    var hostAddressFault: String? {
        let authority = self[(firstRange(of: "://")?.upperBound ?? startIndex)...].prefix {
            $0 != "/"
        }
        guard authority.hasPrefix("[") else {
            return authority.count { $0 == ":" } > 1
                ? "write an IPv6 address in brackets"
                : String(authority.prefix { $0 != ":" }).faultAsHost
        }
        guard authority.contains("]") else { return "the closing bracket is missing" }
        let host = String(authority.dropFirst().prefix { $0 != "]" })
        return host.holds(":") ? host.addressFault : "only an IPv6 address is written in brackets"
    }

    /// A letter or underscore, then letters, digits and what else is allowed.
    func isIdentifier(with others: String) -> Bool {
        utf8.prefix(1).contains { $0.isLetter || $0 == 0x5f } && utf8.areLettersDigits(or: others)
    }

    /// A letter or digit, then letters, digits and what else is allowed.
    func isName(with others: String) -> Bool {
        utf8.prefix(1).contains { $0.isLetter || $0.isDigit } && utf8.areLettersDigits(or: others)
    }

    /// The same, and a letter or digit at the end, too.
    func isWholeName(with others: String) -> Bool {
        isName(with: others) && utf8.suffix(1).areLettersDigits(or: "")
    }
}

extension Sequence<UInt8> {
    func areLettersDigits(or others: String) -> Bool {
        allSatisfy { $0.isLetter || $0.isDigit || others.utf8.contains($0) }
    }
}
