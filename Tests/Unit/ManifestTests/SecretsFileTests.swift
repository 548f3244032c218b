import Testing

@testable import Core

@Suite("The secrets file")
struct SecretsFileTests {
    private func values(_ text: String) throws -> [String: String] {
        try SecretsFile(Array(text.utf8)).values.mapValues { $0.reveal() }
    }

    @Test("a file is read as people and their editors save it")
    func forms() throws {
        let text =
            "\u{feff}# comment\r\n\r\nexport A=1 # note\r\n  B = two words \r\nC='$HOME \"x\"'\n"
            + "D=\"a\\\"b\\\\c\\n\" # note\nE='two\nlines'\nF=\nG=a#b==\nA=1\nexport=last"
        #expect(
            try values(text) == [
                "A": "1", "B": "two words", "C": "$HOME \"x\"", "D": "a\"b\\c\\n",
                "E": "two\nlines",
                "F": "", "G": "a#b==", "export": "last",
            ])
    }

    @Test(
        "an error names the line, and never quotes the file",
        arguments: [
            ("A=1\nhunter2\n", "has no assignment in line 2; expected NAME=value"),
            ("A=1\rB=2\r", "has a carriage return within a line; save it with Unix line endings"),
            ("A: hunter2\n", "has no assignment in line 1; expected NAME=value"),
            ("\nA='hunter2\nB=1\n", "has a quotation mark in line 2 that is never closed"),
            (
                "A='a\nb'\nB='hunter'2\n",
                "has text after the closing quotation mark in line 3; put the whole value in one pair"
                    + " of quotation marks"
            ),
            (
                "A=1\n\nA=2\n",
                "assigns different values to one variable in lines 1 and 3; remove one of these lines"
            ),
            ("A\0=\01\0", "is not UTF-8 text; save it with the UTF-8 encoding"),
        ])
    func errors(text: String, message: String) {
        #expect(throws: SecretsFile.Malformed(description: message)) { try values(text) }
    }

    @Test("a file above the size limit is refused")
    func limit() {
        #expect(throws: SecretsFile.Malformed(description: "is larger than 1 MiB")) {
            try SecretsFile(Array(repeating: 10, count: SecretsFile.maximumBytes + 1))
        }
    }

    @Test("every value is read back as it was written")
    func roundTrip() throws {
        let letters = Array("a0 \t\n#='\"\\$`é\u{301}&".unicodeScalars)
        var state: UInt64 = 70
        func next(below limit: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(state >> 33) % limit
        }
        for _ in 0..<2000 {
            var value = ""
            for _ in 0..<next(below: 9) {
                value.unicodeScalars.append(letters[next(below: letters.count)])
            }
            let line = SecretsFile.line(assigning: Secret(value), to: "A").reveal()
            #expect(try values(line + "B=next") == ["A": value, "B": "next"])
        }
    }
}

@Suite("Supabase's API keys")
struct SupabaseKeyTests {
    private static let now: Int64 = 1_800_000_000
    private let jwt = Secret("a-secret-of-at-least-32-characters")

    private func warning(_ key: Secret, jwt: Secret?, at now: Int64 = now) -> String? {
        var secrets = Secrets(["anon-key": key])
        secrets.values["jwt"] = jwt
        return SupabaseKey.warnings(about: secrets, at: now)["anon-key"]
            .map { String($0.prefix { $0 != ";" }) }
    }

    /// The expected token was computed with Python's `hmac` module.
    @Test("a key is a JSON Web Token signed with HS256")
    func signature() {
        let parts = [
            "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9",
            "eyJleHAiOjIxMTUzNjAwMDAsImlhdCI6MTgwMDAwMDAwMCwiaXNzIjoic3VwYWJhc2UiLCJyb2xlIjoiYW5vbiJ9",
            "TDMtYYM5u8PR50W4bH1ilSvkpXdNO_2BjAwERmHDSkE",
        ]
        #expect(
            SupabaseKey.anon.signed(with: jwt, at: Self.now).reveal()
                == parts.joined(separator: "."))
    }

    @Test("a key that the services would reject is reported")
    func faults() {
        let key = SupabaseKey.anon.signed(with: jwt, at: Self.now)
        #expect(warning(key, jwt: jwt) == nil)
        #expect(warning(key, jwt: nil) == nil)
        #expect(
            warning(key, jwt: Secret("another"))
                == "the secret anon-key was not signed with the secret jwt")
        #expect(
            warning(Secret("c0ffee"), jwt: jwt) == "the secret anon-key is not a JSON Web Token")
        #expect(
            warning(SupabaseKey.serviceRole.signed(with: jwt, at: Self.now), jwt: jwt)
                == "the secret anon-key is not a key for the role anon")
        #expect(
            warning(key, jwt: jwt, at: Self.now + 3600 * 86_400)
                == "the secret anon-key expires at 2037-01-12T08:00:00Z")
        #expect(
            warning(key, jwt: nil, at: Self.now + 3650 * 86_400)
                == "the secret anon-key expired at 2037-01-12T08:00:00Z")
    }
}
