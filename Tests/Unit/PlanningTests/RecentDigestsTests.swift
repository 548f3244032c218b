@testable import Core
import Testing

@Suite("The digests that a controller remembers between rounds")
struct RecentDigestsTests {
    /// Whether the digest from a round is reused so many seconds later, after `change`.
    private func isReused(
        after seconds: Int64, _ change: (inout WatchedCase) throws -> Void = { _ in }
    ) throws -> Bool {
        var watched = try WatchedCase.update()
        func order(_ watched: WatchedCase) -> Watcher.Order {
            Watcher.Order(Policy(), manifest: watched.manifest, approvals: watched.approvals)
        }
        let image = watched.desired.postgres.image
        watched.observed.digests = ["node-1": [image: .known("sha256:1")]]
        var recent = RecentDigests()
        let first = recent.valid(for: order(watched), at: WatchedCase.now)
        #expect(first.isEmpty)
        recent.keep(from: try watched.look())
        try change(&watched)
        let later = recent.valid(for: order(watched), at: WatchedCase.now + seconds)
        return later["node-1"]?[image]?.value == "sha256:1"
    }

    @Test("are reused for an hour, unless the clock was set back")
    func age() throws {
        #expect(try [-1, 0, 3599, 3600].filter { try isReused(after: $0) } == [0, 3599])
    }

    @Test("are discarded when the manifest or the approvals change")
    func inputs() throws {
        let afterEdit = try isReused(after: 1) { $0.manifest = "edited" }
        let afterApproval = try isReused(after: 1) { try $0.approve() }
        #expect(!afterEdit)
        #expect(!afterApproval)
    }
}
