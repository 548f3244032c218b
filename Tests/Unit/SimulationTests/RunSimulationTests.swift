import Foundation
import Testing

@testable import simulate

@Suite("Random plans with random outcomes")
struct RunSimulationTests {
    @Test("end, keep to their order, and never take two members down")
    func manySeeds() async throws {
        let problems = try await apart {
            (1...Scale.runs).flatMap { seed in
                var simulation = RunSimulation(seed: seed)
                simulation.play()
                return simulation.violations.map { "seed \(seed): \($0)" }
            }
        }
        #expect(problems == [])
    }

    @Test("are one story a seed")
    func reproducible() {
        for seed in 1...50 as ClosedRange<UInt64> {
            var first = RunSimulation(seed: seed)
            var second = RunSimulation(seed: seed)
            first.play()
            second.play()
            #expect(first.report == second.report)
            #expect(first.inputs == second.inputs)
        }
    }
}

/// A debug build plays a short simulation. The optimized build of `make release-test` plays every story.
enum Scale {
    #if DEBUG
        static let seeds: UInt64 = 2
        static let runs: UInt64 = 300
        static let poolers: UInt64 = 3
        static let takeovers: UInt64 = 5
        private static let step: UInt64 = 7
    #else
        static let seeds: UInt64 = 120
        static let runs: UInt64 = 5_000
        static let poolers: UInt64 = 300
        static let takeovers: UInt64 = 60
        private static let step: UInt64 = 1
    #endif

    /// Of so many stories all, or some from the whole range.
    static func stories(of count: UInt64) -> [UInt64] {
        Array(stride(from: 1, through: count, by: Int(step)))
    }

    /// All of these cases in an optimized build, and a sample in a debug build.
    static func sample<Case>(_ cases: [Case]) -> [Case] {
        stories(of: UInt64(cases.count)).map { cases[Int($0) - 1] }
    }
}
