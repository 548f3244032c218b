import Testing

@testable import Core

@Suite("A cluster whose changes wait for another one") struct PromotionTests {
    @Test("the hold ends only after a recent check of the same commit, and the whole soak time")
    func hold() throws {
        let policy = try Policy(terms: "clusters: { crm: { after: staging, soak: 10m } }")
        let promotion = try #require(policy.promotions["crm"])
        func hold(_ change: (inout Promotion.Evidence) -> Void) -> String? {
            var evidence = Promotion.Evidence(revision: "a", seenAt: 1000, calmSince: 400)
            change(&evidence)
            return promotion.hold(evidence, revision: "a", every: policy.every, now: 1100)
        }
        #expect(hold { _ in } == nil)
        #expect(
            hold { $0.calmSince = 401 }
                == "staging has not been healthy for 10m since its last change")
        #expect(hold { $0.revision = "b" } == "staging has not been checked with this commit yet")
        #expect(hold { $0.trouble = "is not healthy" } == "staging is not healthy")
        #expect(
            hold { ($0.calmSince, $0.seenAt) = (0, 700) } == "the last check of staging is too old")
        #expect(promotion.hold(nil, revision: "a", every: policy.every, now: 0) != nil)
    }

    @Test("no step of a held change is applied, even with an approval")
    func ruling() throws {
        let policy = try Policy(terms: "apply: { repair: now, harmless: now, replicaRestart: now }")
        var update = try WatchedCase.update()
        try update.approve()
        #expect(try update.ruling(policy).state == .applying)
        update.hold = "staging is not healthy"
        let held = try update.ruling(policy)
        #expect(held.state == .held && held.part == nil)
        #expect(held.sentence.hasSuffix("is held, because staging is not healthy."))
    }

    @Test("a cycle is an error, and a misspelled predecessor is reported")
    func mistakes() throws {
        #expect(throws: Policy.Problems.self) {
            try Policy(terms: "clusters: { a: { after: b }, b: { after: a } }")
        }
        #expect(throws: Policy.Problems.self) { try Policy(terms: "clusters: { a: { soak: 1m } }") }
        #expect(
            try Policy(terms: "clusters: { a: { after: stagin } }").unmatchedEntries(among: [
                "a", "staging",
            ]) != nil)
    }
}
