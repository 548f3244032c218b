@testable import Core
import Testing

@Suite("A plan says each thing once")
struct PlanGroupsTests {
    @Test("sentences are joined by port and then by server, and no others are")
    func sentences() {
        let closed = [("a", 1), ("b", 2)].flatMap { node, host in
            [5000, 5001].map {
                "haproxy on \(node) stops listening on port \($0) of 10.0.0.\(host)"
            }
        }
        let others = [
            "haproxy on c stops listening on port 5000 of 10.0.0.3",
            "the rows of orders are deleted", "the rows of users are deleted",
        ]
        #expect(
            (closed + others).grouped(across: ["a", "b", "c"]) == [
                "haproxy on a, b stops listening on ports 5000, 5001 of 10.0.0.1, 10.0.0.2"
            ] + others)
    }

    @Test("sentences are joined by their subject only if it is a server or a member")
    func subjects() {
        let sentences = ["a has no rules", "b has no rules", "it has no rules", "m: no", "n: no"]
        #expect(
            sentences.grouped(across: [], subjects: ["a", "b", "m", "n"]) == [
                "each of a, b has no rules", "it has no rules", "m, n: no",
            ])
    }

    @Test("blockers are joined only if they have the same cause and remedy")
    func blockers() {
        let blockers = [("etcd-1", "3.3"), ("etcd-2", "3.4"), ("etcd-3", "3.3")].map {
            Blocker(object: $0, seen: $1, expected: "3.5", remedy: "Upgrade etcd.")
        }
        #expect(blockers.grouped.map(\.object) == ["etcd-1, etcd-3", "etcd-2"])
    }

    @Test("a digest keeps twelve digits")
    func digests() {
        let digest = String(repeating: "0123456789abcdef", count: 4)
        #expect(
            "pull etcd@sha256:\(digest) on a".withShortDigests
                == "pull etcd@sha256:0123456789ab… on a")
    }
}
