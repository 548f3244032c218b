@testable import Core
import Testing

@Suite("Durations in days")
struct DaysTests {
    @Test("30d means the same as 30 days", arguments: ["30d", "30 days"])
    func accepted(text: String) {
        #expect(Duration(days: text) == .days(30))
        #expect(TextRule.days.isMet(by: text))
    }

    @Test(
        "other spellings are rejected", arguments: ["0d", "d", "30", "30 d", "30days", "100000d"])
    func rejected(text: String) {
        #expect(!TextRule.days.isMet(by: text))
    }
}
