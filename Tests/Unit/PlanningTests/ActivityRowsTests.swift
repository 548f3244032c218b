@testable import Core
import Testing

@Suite struct ActivityRowsTests {
    @Test(
        "a truncated row makes the answer unknown instead of empty",
        arguments: ["logins", "overrides"])
    func truncated(key: String) {
        #expect(throws: AnswerProblem.self) {
            try PostgresActivity(Array("{}\n{\"\(key)\" : [{".utf8))
        }
    }

    @Test("a role name that is not UTF-8 does not hide its row")
    func otherEncoding() throws {
        let answer =
            Array("{}\n{\"logins\" : [{\"fault\": \"expired\", \"rolname\": \"".utf8) + [0xE9]
            + Array("\"}]}".utf8)
        #expect(try PostgresActivity(answer).logins?.map(\.fault) == [.expired])
    }
}
