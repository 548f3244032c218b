import Testing

@testable import Core

/// The tables of known keys. The scenarios test the warnings that follow from them.
struct KnownKeysTests {
    @Test("every list names its program, and all braces are expanded")
    func table() {
        #expect(KnownKeys.places.count > 20)
        for (place, known) in KnownKeys.places {
            #expect(place == "environment" || !known.version.isEmpty, "\(place)")
            let malformed = known.names.filter { !$0.isIdentifier(with: "_") }
            #expect(malformed.isEmpty, "\(place)")
        }
    }

    @Test("the keys that Matriarch sets or requires are known")
    func ownKeys() {
        for kind in SupabaseKind.allCases {
            guard let known = KnownKeys.places["supabase.\(kind.rawValue).environment"] else {
                continue
            }
            for name in Array(kind.defaults.keys) + Array(kind.addresses.keys) + kind.needs {
                #expect(known.accepts(name) || KnownKeys.isGeneric(name), "\(name)")
            }
        }
        for key in (PatroniSettings.standard.object ?? [:]).keys {
            #expect(KnownKeys.places["postgres.configuration"]?.accepts(key) == true, "\(key)")
        }
    }

    @Test("a suggested replacement for a variable is itself known")
    func replacements() {
        for known in KnownKeys.places.values {
            for name in known.replacements.values where !name.hasPrefix("postgres.") {
                #expect(known.accepts(name), "\(name)")
            }
        }
    }
}
