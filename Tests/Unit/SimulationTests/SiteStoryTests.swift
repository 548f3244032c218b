import Testing

@testable import simulate

@Suite("Two sites under faults")
struct SiteStoryTests {
    @Test("an interrupted switch can be reverted although the former primary's member was stopped")
    func revertWithStoppedMember() async throws {
        let story: SiteStory = try await apart {
            var story = SiteStory(seed: 3_096_572_747)
            story.play()
            return story
        }
        #expect(story.trace.contains("somebody stops the member of east"))
        #expect(story.problems == [])
    }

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
