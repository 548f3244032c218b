import Foundation
import TestCluster
import Testing

@testable import Core

@Suite("An approval that was withdrawn")
struct WithdrawalTests {
    /// One round of a controller that was restarted before it.
    /// - Returns: whether the plan counts as approved.
    private func round(_ watched: inout WatchedCase) throws -> Bool {
        let policy = try Policy(terms: "apply: {}")
        var notes = try JSONDecoder().decode(
            Watcher.Notes.self, from: JSONEncoder().encode(watched.notes))
        notes.update(
            from: Watcher.Order(policy, manifest: watched.manifest, approvals: watched.approvals),
            for: watched.desired.name, at: WatchedCase.now)
        watched.notes = notes
        guard let grant = try watched.ruling(policy).grant else { return false }
        watched.notes.approvals?.match(watched.approvals)
        watched.notes.grant = grant
        return true
    }

    /// An approvers file that was missing for one round cancelled every approval.
    @Test("approvals that could not be read must count again afterwards")
    func unreadable() throws {
        var watched = try WatchedCase.update()
        try watched.approve()
        #expect(try round(&watched))
        watched.notes.update(
            from: Watcher.Order(Policy(), manifest: watched.manifest, approvals: nil),
            for: watched.desired.name, at: WatchedCase.now)
        #expect(try round(&watched))
    }

    /// Whoever could merge could restore a deleted approval, or a reverted edit, for a week.
    @Test("it must not count again when the repository is put back, and a new approval must")
    func forGood() throws {
        let withdrawals: [(inout WatchedCase) -> Void] = [
            { $0.approvals = [] }, { $0.manifest = "reverted" },
            {
                $0.approvals.append(
                    Approval(
                        who: "bob", cluster: "crm", plan: "withdraw", time: WatchedCase.now - 30))
            },
        ]
        for (index, withdraw) in withdrawals.enumerated() {
            var watched = try WatchedCase.update()
            try watched.approve()
            let before = watched
            #expect(try round(&watched), "\(index)")
            withdraw(&watched)
            #expect(try !round(&watched), "\(index)")
            (watched.approvals, watched.manifest) = (before.approvals, before.manifest)
            #expect(try !round(&watched), "\(index)")
            try watched.approve(ago: 10)
            #expect(try round(&watched), "\(index)")
        }
    }

    @Test("an approval that is committed before its edit must count once the edit follows")
    func early() throws {
        var watched = try WatchedCase.update()
        try watched.approve()
        watched.manifest = "before the edit"
        #expect(try !round(&watched))
        watched.manifest = "m"
        #expect(try round(&watched))
    }

    @Test("the notes that 715f83b kept must still open")
    func earlierNotes() throws {
        let text = """
            {"settledAt":7,"editedAt":8,"manifest":"m","told":"matches; ",
             "grant":{"who":"ada","time":9,"manifest":"m","deeds":["d"],"digests":[]}}
            """
        let notes = try JSONDecoder().decode(Watcher.Notes.self, from: Data(text.utf8))
        #expect(notes.settledAt == 7 && notes.grant?.who == "ada")
    }
}
