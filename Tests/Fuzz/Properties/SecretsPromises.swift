import Core

/// The properties of a manifest's secrets file, and of the API keys that it may hold.
enum SecretsPromises {
    static func check(_ bytes: [UInt8]) throws {
        let file = try reading("a secrets file", as: SecretsFile.Malformed.self) {
            try SecretsFile(bytes)
        }
        for (variable, value) in file?.values ?? [:] {
            let line = SecretsFile.line(assigning: value, to: variable).reveal()

            try promise(
                (try? SecretsFile(Array(line.utf8)))?.values == [variable: value],
                "a value changed when it was written again")
            let secrets = Secrets([SupabaseKey.anon.secret: value])
            for warning in SupabaseKey.warnings(about: secrets, at: 1_800_000_000).values {
                try promise(warning.isFitForPeople, "a warning has control characters")
            }
        }
    }
}
