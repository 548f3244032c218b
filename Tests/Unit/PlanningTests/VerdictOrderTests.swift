import Testing

@testable import Core

@Suite("The first cause of a verdict")
struct VerdictOrderTests {
    /// Right after a server died, the headline of `status` showed a minor warning about another server.
    @Test("a server that could not be checked precedes other warnings")
    func unseenFirst() {
        let concerns = [
            Concern(code: nil, .firewall, .warning, .server("db-1"), "a minor warning"),
            Concern(unseen: .server("db-3"), "no route to host"),
        ]
        let verdict = ClusterVerdict(on: "shop", .unknown, concerns, nodes: ["db-1", "db-3"])
        #expect(verdict.causes.map(\.kind) == [.unseen, .firewall])
    }
}
