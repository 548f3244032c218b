import LibYAML

/// Something wrong in a manifest: where, what was found, what was expected, what to do.
package struct Problem: Error, Hashable, Sendable, CustomStringConvertible {
    package enum Severity: String, Hashable, Sendable { case error, warning }
    package var file: String
    /// From 1; columns count characters.
    package var line: Int
    package var column: Int
    package var severity: Severity = .error
    package var found: String
    package var expected: String?
    package var hint: String?

    /// One line, in the form that editors and CI systems link to the place.
    package var description: String {
        "\(place) \(severity.rawValue): \(message)"
    }

    var place: String { "\(file):\(line):\(column):" }

    /// What is wrong, and what to do.
    package var message: String {
        var text = found
        if let expected { text += "; expected \(expected)" }
        if let hint { text += "; \(hint)" }
        return text
    }
}

extension Problem {
    /// Whatever of the manifest's own names is in the texts, nothing of it acts on a terminal.
    init(
        _ file: String, _ mark: YAMLMark, _ found: String, severity: Severity = .error,
        expected: String? = nil, hint: String? = nil
    ) {
        self.init(
            file: mark.file ?? file, line: mark.line, column: mark.column, severity: severity,
            found: found.safeForTerminal, expected: expected?.safeForTerminal,
            hint: hint?.safeForTerminal)
    }
}

extension String {
    /// A text of the manifest as a message can show it: bounded, on one line, in quotes.
    var shown: String {
        let start = String(unicodeScalars.prefix(60)).safeForTerminal
        return "\"\(start)\(unicodeScalars.count > 60 ? "…" : "")\""
    }

    /// The first character that no value may hold.
    func firstControl(allowingLines: Bool) -> Unicode.Scalar? {
        unicodeScalars.first {
            $0.isControl && !(allowingLines && ($0 == "\n" || $0 == "\t"))
        }
    }
}

extension Unicode.Scalar {
    /// What changes a terminal, a line or the reading direction instead of being seen.
    var isControl: Bool {
        switch value {
        case 0..<0x20, 0x7f...0x9f, 0x2028...0x202e, 0x2066...0x2069, 0xfeff: true
        default: false
        }
    }
}
