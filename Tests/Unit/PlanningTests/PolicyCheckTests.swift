import Testing

@testable import Core

@Suite("Settings of a policy that have no effect, and the next window")
struct PolicyCheckTests {
    @Test(
        "the next window must be the first moment at which an apply can start",
        arguments: [
            ("allow: Mon-Fri 02:00-04:00", "The next window opens on 2027-01-05 at 02:00."),
            ("allow: Mon", "The window is open now."),
            ("allow: 'Mon 00:00-12:03'", "The next window opens on 2027-01-11 at 00:00."),
            ("deny: 2026-12-24..2027-02-01", "The next window opens on 2027-02-02 at 00:00."),
            (
                "allow: 'Sat 22:00-02:00', deny: Sat",
                "The next window opens on 2027-01-10 at 00:00."
            ),
            ("allow: Sun, deny: Sat-Sun", "No window opens within a year."),
        ])
    func nextWindow(windows: String, expected: String) throws {
        let noon = WatchedCase.now + 12 * 3600
        #expect(
            try Policy(terms: "windows: { \(windows) }").usual.windows.nextOpeningText(from: noon)
                == expected)
    }

    @Test(
        "a setting that can have no effect must be named once",
        arguments: [
            (
                "apply: { harmless: approval }",
                "the policy requires approvals, but has no approvers, so no plan can be approved"
            ),
            (
                "apply: { harmless: window }\nclusters: { crm: { apply: { repair: now } } }",
                "the policy marks steps with window, but has no windows, so those steps can run at any time"
            ),
            (
                "apply: { harmless: now }\nclusters: { crm: { windows: { deny: Fri } } }",
                "the policy for crm has windows, but they apply only to restore tests, because no kind of step under"
                    + " apply is marked window"
            ),
            (
                "apply: { harmless: window }\nwindows: { allow: 2026-01-01 }",
                "the policy has no window of more than five minutes within a year, so steps that are"
                    + " marked window never run"
            ),
            (
                "apply: { repair: now }\nwindows: { allow: Sun }\nclusters: { crm: { apply: { harmless: window } } }",
                ""
            ),
            (
                "apply: { harmless: window }\nwindows: { deny: [2025-12-24..2026-01-02, '2027-01-03 22:00-02:00'] }"
                    + "\nclusters: { crm: { apply: { repair: now } } }",
                "the period 2025-12-24..2026-01-02 is in the past, so check its year or remove it"
            ),
            (
                "apply: { harmless: window }\nwindows: { allow: [Sat, 2026-01-01] }",
                "the period 2026-01-01 is in the past, so check its year or remove it"
            ),
        ])
    func ineffective(terms: String, expected: String) throws {
        #expect(
            try Policy(terms: terms).ineffectiveSettings(at: WatchedCase.now).joined() == expected)
    }

    @Test("an approval that expires before the next window must be reported")
    func expiringApproval() throws {
        var watched = try WatchedCase.update()
        try watched.approve()
        func sentence(allowing span: String) throws -> String {
            let policy = try Policy(
                terms: "apply: { writePause: [approval, window] }\nwindows: { allow: \(span) }")
            return try watched.ruling(policy, isOpen: false).sentence
        }
        #expect(
            try sentence(allowing: "2027-01-11").hasSuffix(
                "The approval expires on 2027-01-10 at 23:59, before the next window opens."))
        #expect(try sentence(allowing: "2027-01-10").hasSuffix("(UTC): 2027-01-10."))
    }
}
