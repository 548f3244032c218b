/// The contents of a manifest's `secretsFile`: one `NAME=value` assignment per line, as in a `.env` file.
///
/// Values are quoted as in a POSIX shell, but `$NAME` is never expanded. No error quotes the file's text (S10).
package struct SecretsFile: Equatable, Sendable {
    /// The values, by variable name.
    package private(set) var values: [String: Secret] = [:]

    /// The variables whose values a shell would not expand either: in single quotes, or with an escaped first character.
    package private(set) var literals: Set<String> = []

    /// The largest file that is accepted, in bytes.
    package static let maximumBytes = 1 << 20

    /// Why the file cannot be read, as a clause that follows the file's name.
    package struct Malformed: Error, Equatable, Sendable, CustomStringConvertible {
        package var description: String
    }

    /// A file without any values.
    package init() {}

    init(values: [String: Secret]) { self.values = values }

    /// Parses a file. A byte order mark, Windows line endings, comments and `export` are accepted.
    package init(_ bytes: [UInt8]) throws(Malformed) {
        guard bytes.count <= Self.maximumBytes else {
            throw Malformed(description: "is larger than 1 MiB")
        }
        guard !bytes.contains(0), String(validating: bytes, as: UTF8.self) != nil else {
            throw Malformed(description: "is not UTF-8 text; save it with the UTF-8 encoding")
        }
        guard !zip(bytes, bytes.dropFirst() + [0]).contains(where: { $0 == 13 && $1 != 10 }) else {
            throw Malformed(
                description: "has a carriage return within a line; save it with Unix line endings")
        }
        var reader = Reader(bytes)
        var lines: [String: Int] = [:]
        while reader.skipToAssignment() {
            let line = reader.line
            let name = try reader.name()
            if reader.isAtLiteral { literals.insert(name) }
            let value = Secret(try reader.value())
            if let earlier = lines[name], values[name] != value {
                throw Malformed(
                    description:
                        "assigns different values to one variable in lines \(earlier) and \(line);"
                        + " remove one of these lines")
            }
            (values[name], lines[name]) = (value, line)
        }
    }

    /// The line that assigns this value. A shell that sources the file reads the same value.
    package static func line(assigning value: Secret, to variable: String) -> Secret {
        let text = value.reveal()
        if text.utf8.areLettersDigits(or: "-_./:@%+,=") { return Secret("\(variable)=\(text)\n") }
        guard text.utf8.contains(Reader.single) else { return Secret("\(variable)='\(text)'\n") }
        let escaped = text.utf8.flatMap { Reader.escaped.contains($0) ? [Reader.slash, $0] : [$0] }
        return Secret("\(variable)=\"\(String(decoding: escaped, as: UTF8.self))\"\n")
    }
}

private struct Reader {
    static let single = UInt8(ascii: "'")
    static let double = UInt8(ascii: "\"")
    static let slash = UInt8(ascii: "\\")
    /// The characters that a backslash escapes between double quotes.
    static let escaped = Array("\"\\$`".utf8)
    private static let newline = UInt8(ascii: "\n")
    private static let comment = UInt8(ascii: "#")

    private var rest: ArraySlice<UInt8>
    private(set) var line = 1

    init(_ bytes: [UInt8]) {
        var text: [UInt8] = []
        for byte in bytes.dropFirst(bytes.starts(with: [0xef, 0xbb, 0xbf]) ? 3 : 0) {
            if byte == Self.newline, text.last == UInt8(ascii: "\r") { text.removeLast() }
            text.append(byte)
        }
        rest = text[...]
    }

    /// Skips empty lines and comments.
    /// - Returns: whether anything else follows.
    mutating func skipToAssignment() -> Bool {
        while true {
            skipBlanks()
            if rest.first == Self.comment { rest = rest.drop { $0 != Self.newline } }
            guard rest.first == Self.newline else { return !rest.isEmpty }
            rest.removeFirst()
            line += 1
        }
    }

    /// Reads `NAME=` or `export NAME=`.
    mutating func name() throws(SecretsFile.Malformed) -> String {
        var name = word()
        if name == "export", rest.first != UInt8(ascii: "=") { name = word() }
        guard TextRule.environmentName.isMet(by: name), rest.popFirst() == UInt8(ascii: "=") else {
            throw .init(description: "has no assignment in line \(line); expected NAME=value")
        }
        return name
    }

    var isAtLiteral: Bool {
        let value = rest.drop(while: Self.isBlank)
        return value.first == Self.single || value.starts(with: [Self.double, Self.slash])
    }

    mutating func value() throws(SecretsFile.Malformed) -> String {
        let written = rest.prefix { $0 != Self.newline }
        skipBlanks()
        if let quote = rest.first, quote == Self.single || quote == Self.double {
            return try quoted(by: quote)
        }
        rest = rest[written.endIndex...]
        let comment = written.indices.dropFirst().first {
            written[$0] == Self.comment && Self.isBlank(written[$0 - 1])
        }
        var text = written[..<(comment ?? written.endIndex)].drop(while: Self.isBlank)
        while let last = text.last, Self.isBlank(last) { text.removeLast() }
        return String(decoding: text, as: UTF8.self)
    }

    private mutating func quoted(by quote: UInt8) throws(SecretsFile.Malformed) -> String {
        let first = line
        var text: [UInt8] = []
        rest.removeFirst()
        while rest.first != quote {
            guard var byte = rest.popFirst() else {
                throw .init(
                    description: "has a quotation mark in line \(first) that is never closed")
            }
            if byte == Self.newline { line += 1 }
            if quote == Self.double, byte == Self.slash, let next = rest.first,
                Self.escaped.contains(next)
            {
                byte = rest.removeFirst()
            }
            text.append(byte)
        }
        rest.removeFirst()
        skipBlanks()
        guard [nil, Self.newline, Self.comment].contains(rest.first) else {
            throw .init(
                description:
                    "has text after the closing quotation mark in line \(line); put the whole value"
                    + " in one pair of quotation marks")
        }
        return String(decoding: text, as: UTF8.self)
    }

    private mutating func word() -> String {
        let word = rest.prefix { $0.isLetter || $0.isDigit || $0 == UInt8(ascii: "_") }
        rest = rest[word.endIndex...]
        skipBlanks()
        return String(decoding: word, as: UTF8.self)
    }

    private mutating func skipBlanks() { rest = rest.drop(while: Self.isBlank) }

    private static func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }
}
