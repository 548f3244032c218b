import TestProcesses
import Testing

@testable import Core

@Suite("A word of the shell", .ownThreads)
struct ShellWordTests {
    @Test("what means nothing to a shell stays readable, everything else is quoted")
    func forms() throws {
        #expect(try ShellWord.quote("/opt/crm_1.2@x:y%z+a,b-c") == "/opt/crm_1.2@x:y%z+a,b-c")
        #expect(try ShellWord.quote("") == "''")
        #expect(try ShellWord.quote("~") == "'~'")
        #expect(try ShellWord.quote("a=b") == "'a=b'")
        #expect(try ShellWord.quote("it's") == "'it'\\''s'")
    }

    /// With fish as root's shell no server could be looked at.
    @Test(
        "a script arrives as it is, whatever the login shell is", .needs("fish", "tcsh"),
        arguments: ["/bin/sh", "/bin/bash", "/usr/bin/fish", "/usr/bin/tcsh"])
    func loginShells(path: String) throws {
        let bytes = String(decoding: Array<UInt8>(1...127), as: UTF8.self)
        // With nearly all control characters in it, it is for a POSIX shell alone.
        let most = path.hasPrefix("/bin/") ? bytes : String(bytes.dropFirst(4))
        for text in [most, #"\\' \' !! !$ %s %% \0471 \n"#, "-é'\u{301}\n\n"] {
            let line = ShellWord.line(running: "printf %s \(ShellWord.quoted(text)); exit 7\n")
            let outcome = try Running([path, "-c", line]).end()
            #expect(outcome.status == 7 && outcome.output == text, "\(outcome.text)")
        }
    }

    @Test("a NUL byte is refused, not cut off")
    func nul() {
        #expect(throws: UnquotableText(text: "a\0b")) { try ShellWord.quote("a\0b") }
        #expect(
            UnquotableText(text: "a\0b").description
                == "\"a\\0b\" contains a NUL byte, which is not allowed in a command")
    }

    @Test("no text is taken apart, expanded or run by a real shell", arguments: Shell.all)
    func survives(shell: Shell) throws {
        var generator = Seeded(state: 7)
        let alphabet: [Character] = [
            "'", "\"", "\\", "$", "`", "!", "#", "&", ";", "|", "(", ")", "<", ">", "*", "?", "[",
            "]", "{", "}", "~", "=", "%", " ", "\t", "\n", "\r", "\u{1}", "\u{7f}", "a", "é", "✓",
            "\u{2028}", "-",
        ]
        var texts = ["$(touch x)", "`id`", "-n", "\n", "a\n", "'\\''", "${HOME}", "!!"]
        for _ in 0..<300 {
            let length = Int.random(in: 0...12, using: &generator)
            texts.append(
                String((0..<length).compactMap { _ in alphabet.randomElement(using: &generator) }))
        }
        let words = try texts.map { try ShellWord.quote($0) }.joined(separator: " ")
        let answer = try shell.run(
            Script("for word in \(words); do printf '%s|\\n|' \"$word\"; done", limit: .seconds(9)))
        #expect(answer.errors == "")
        #expect(answer.output == texts.map { $0 + "|\n|" }.joined())
    }
}
