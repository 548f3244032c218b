@testable import Core
import Testing

struct CycleTests {
    private static let length = 100_000

    @Test("A long chain has no cycle, and does not overflow the stack")
    func longChain() {
        #expect(firstCycle(from: [0]) { $0 < Self.length ? [$0 + 1] : [] } == nil)
    }

    @Test("A cycle is reported without the chain that leads to it")
    func cycleAtTheEnd() {
        let last = Self.length
        #expect(
            firstCycle(from: [0]) { [$0 < last ? $0 + 1 : last - 1] } == [last - 1, last, last - 1])
    }

    @Test("A message leaves out the middle of a long cycle")
    func longCycleInMessage() {
        #expect(describe(cycle: ["a", "b", "a"]) == "a → b → a")
        let names = (Array(0..<1000) + [0]).map { "r\($0)" }
        #expect(describe(cycle: names) == "r0 → r1 → r2 → r3 → (995 more) → r999 → r0")
    }

    @Test("A vertex that two paths reach is not a cycle, and is searched only once")
    func diamonds() {
        var searches = 0
        let cycle = firstCycle(from: [0]) { (vertex: Int) -> [Int] in
            searches += 1
            return [vertex + 1, vertex + 2].filter { $0 < 25 }
        }
        #expect(cycle == nil)
        #expect(searches == 25)
    }
}
