extension YAMLProblem {
    /// What libyaml's words mostly come from, by the lines where it stopped.
    /// - Parameter text: without a byte order mark.
    func advised(by text: [UInt8]) -> YAMLProblem {
        guard hint == nil else { return self }
        var problem = self
        let lines = text.lines(through: mark.line).map {
            String(decoding: $0.prefix(1000), as: UTF8.self)
        }
        problem.hint = Self.hint(found, lines, column: mark.column)
        if let begin = found.quoteBegin {
            problem.mark = begin
        } else if problem.hint == Self.openQuote, let begin = lines.openQuote {
            problem.mark = begin
        }
        return problem
    }

    private static let openQuote = "check that the quote that starts here is closed"

    /// - Parameter lines: up to the one where it stopped.
    private static func hint(_ found: String, _ lines: [String], column: Int) -> String? {
        let last = lines.last ?? ""
        let near = lines.suffix(2)
        if near.contains(where: { line in
            ["<<<<<<<", "=======", ">>>>>>>"].contains { line.hasPrefix($0) }
        }) {
            return "resolve the merge conflict here"
        }
        if near.contains(where: { $0.contains("{{") || $0.contains("{%") }) {
            return "render the template first; a value that begins with { needs quotes"
        }
        if let fence = lines.firstIndex(where: { $0.hasPrefix("```") }) {
            return "remove the Markdown code fence in line \(fence + 1)"
        }
        if let line = lines.indices.suffix(2).last(where: { lines[$0].hasNoBreakSeparator }) {
            return "replace the no-break space (U+00A0) in line \(line + 1) with an ordinary space"
        }
        if found.contains("while scanning a quoted scalar") {
            return "the quote that starts here is not closed"
        }
        let blankless = lines.indices.suffix(2).last { lines[$0].isKeyWithoutBlank }
        if let blankless { return "line \(blankless + 1) needs a space after its colon" }
        if found.contains("mapping values are not allowed"),
            last.prefix(max(column - 1, 0)).contains(": ")
        {
            return "a value that contains a colon followed by a space needs quotes"
        }
        if found.contains("while parsing a flow") {
            return "check that all earlier brackets and quotes are closed"
        }
        guard found.contains("not allowed") || found.contains("did not find expected") else {
            return nil
        }
        return lines.openQuote != nil ? openQuote : "check the indentation of this line"
    }
}

extension [String] {
    /// Where a quote begins that its line does not close; not in the last line.
    fileprivate var openQuote: YAMLMark? {
        guard let line = dropLast().firstIndex(where: { $0.hasOpenQuote }),
            let quote = self[line].lastIndex(of: "\"")
        else { return nil }
        // libyaml counts code points, not what looks like one character.
        return YAMLMark(line: line + 1, column: self[line][..<quote].unicodeScalars.count + 1)
    }
}

extension String {
    /// Where the quote begins that has no end: `… while scanning a quoted scalar at 3:7`.
    fileprivate var quoteBegin: YAMLMark? {
        guard let words = firstRange(of: "while scanning a quoted scalar at ") else { return nil }
        let numbers = self[words.upperBound...].split(separator: ":").map { Int($0) }
        guard numbers.count == 2, let line = numbers[0], let column = numbers[1] else { return nil }
        return YAMLMark(line: line, column: column)
    }

    /// `replicas:2`
    fileprivate var isKeyWithoutBlank: Bool {
        let text = drop { $0 == " " || $0 == "-" }
        guard let colon = text.firstIndex(of: ":"), colon != text.startIndex else { return false }
        let rest = text[text.index(after: colon)...]
        return text[..<colon].allSatisfy { $0.isLetter || $0.isNumber || "_-.".contains($0) }
            && rest.first.map { $0 != " " } == true
    }

    /// Whether a no-break space stands where YAML needs a space, as in text that was copied from a web page.
    fileprivate var hasNoBreakSeparator: Bool {
        drop { $0 == " " || $0 == "-" }.first == "\u{a0}" || contains(":\u{a0}")
    }

    fileprivate var hasOpenQuote: Bool {
        guard drop(while: { $0 == " " }).first != "#" else { return false }
        return !count { $0 == "\"" }.isMultiple(of: 2)
    }
}
