import Testing

@testable import simulate

@Suite("Two sites under faults")
struct SiteStoryTests {
    @Test("at most one accepts writes, a switch loses no row, and both converge")
    func seeds() async throws {
        let stories: [SiteStory] = try await apart {
            (UInt64(1)...20).map { seed in
                var story = SiteStory(seed: seed)
                story.play()
                return story
            }
        }
        for (index, story) in stories.enumerated() {
            #expect(story.problems == [], "make simulate SEED=\(index + 1)")
        }
        let lines = stories.flatMap(\.trace)
        for step in ["switch-sites", "promote:", "resume:", "fence:", "declare-standby"] {
            #expect(lines.contains { $0.hasPrefix("  \(step)") }, "no story has \(step)")
        }
    }
}
