/// One word of a POSIX shell.
package enum ShellWord {
    /// The text as a word that no shell takes apart or expands: in single quotes, within which
    /// nothing is special. A word made of letters, digits and `-_./:@%+,` stays bare.
    ///
    /// - Throws: `UnquotableText` when it holds a NUL byte, which no argument can.
    package static func quote(_ text: String) throws(UnquotableText) -> String {
        if text.utf8.contains(0) { throw UnquotableText(text: text) }
        if !text.isEmpty, text.utf8.areLettersDigits(or: "-_./:@%+,") { return text }
        return quoted(text)
    }

    /// In single quotes whatever it is, for a text without a NUL byte, as a script is.
    ///
    /// By bytes: a quote with a combining mark after it is another character to Swift, and to a shell
    /// the end of the word.
    package static func quoted(_ text: String) -> String {
        "'\(text.with(#"'\''"#, inPlaceOf: "'"))'"
    }

    /// A line that has `sh` run the script, and means the same to every login shell. Between single quotes fish
    /// reads backslashes, and csh exclamation marks and the end of a line. So printf puts these back.
    package static func line(running script: String) -> String {
        var format: [UInt8] = []
        for byte in script.utf8 {
            if let escape = escapes[byte] { format += escape.utf8 } else { format.append(byte) }
        }
        return
            #"sh -c 'exec sh -c "$(printf -- "$0")"' '\#(String(decoding: format, as: UTF8.self))'"#
    }

    private static let escapes: [UInt8: String] = [
        0x0A: #"\n"#, 0x21: #"\041"#, 0x25: "%%", 0x27: #"\047"#, 0x5C: #"\134"#,
    ]
}

/// A text with a NUL byte, which cannot be an argument of a command.
package struct UnquotableText: Error, Equatable, Sendable, CustomStringConvertible {
    package var text: String
    package var description: String {
        let shown = text.unicodeScalars.map { $0 == "\0" ? "\\0" : String($0) }.joined()
        return "\"\(shown)\" holds a NUL byte, which no command can carry"
    }
}
