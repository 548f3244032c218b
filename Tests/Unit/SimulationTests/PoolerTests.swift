@testable import Core
import Testing

@testable import simulate

@Suite("Clients at a pooler while the lead moves")
struct PoolerTests {
    @Test("wait from right before the switchover until the next leader takes writes")
    func wait() async throws {
        let trace = try await apart {
            var story = Story(Shape.pooler.desired, from: .pooler)
            story.desired.postgres.image = ImageReference("spilo-17:2")
            return ClusterSimulation(number: 1, story: story)
                .play(from: try Starts([.pooler])[.pooler], isTold: true).trace
        }
        let words = ["clients on node-1 ", "POST /switchover", "stepFinished(switchover"]
        #expect(
            trace.compactMap { line in words.first(where: line.contains) } == [
                words[0], words[1], words[0], words[2],
            ])
    }

    @Test("go on, whatever becomes of the switchover")
    func goOn() async throws {
        let failed = try await apart {
            Seeds(first: 1, count: Scale.poolers, jobs: 2, only: .poolers)
                .play(try Starts([.pooler])).failures.map(\.text)
        }
        #expect(failed == [])
    }
}
