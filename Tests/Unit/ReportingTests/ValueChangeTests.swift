@testable import Core
import Testing

@Suite("What a reader compares") struct ValueChangeTests {
    private func shown(_ from: String, _ to: String) -> String {
        let field = "environment.SPILO_CONFIGURATION"
        let change = ValueChange(field: field, from: from, to: to)
        return "\(change.from) → \(change.to)"
    }

    /// Both texts were cut off before the difference.
    @Test("of settings in JSON what differs must be shown, by its path")
    func settings() {
        let rest = #""postgresql":{"connect_address":"10.0.0.11:5432","pg_hba":"#
        #expect(
            shown("{\(rest)[]}}", "{\(rest)[]},\"tags\":{\"nofailover\":true}}")
                == "tags.nofailover: (not set) → true")
        #expect(
            shown(
                "{\(rest)[\"local all all trust\",\"host all all all md5\"]}}",
                "{\(rest)[\"local all all trust\",\"hostssl all all all md5\"]}}")
                == "postgresql.pg_hba: host all all all md5 → hostssl all all all md5")
        #expect(
            shown("{\(rest)[\"a\",\"b\"]}}", "{\(rest)[\"b\",\"a\"]}}")
                == "postgresql.pg_hba: a; b → b; a")
        #expect(
            shown(#"{"a":1,"b":{"c":2}}"#, #"{"a":3,"b":{"c":4}}"#) == "a: 1, b.c: 2 → 3, 4")
    }

    @Test("what is no JSON, and what has no difference to show, must stay a text")
    func texts() {
        #expect(shown("{not", "{json") == "{not → {json")
        #expect(shown("(not set)", #"{"a":1}"#) == #"(not set) → {"a":1}"#)
    }
}
