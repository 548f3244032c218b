import Foundation

/// How much of an expensive test runs: a sample in the debug build of `make test`, and everything in the optimized
/// build of `make release-test`.
package enum Tier {
    /// The longer tiers set `ALL_CASES=1`, to run some tests without sampling, even in the debug build.
    package static let wantsAllCases = ProcessInfo.processInfo.environment["ALL_CASES"] == "1"

    package static func choose<Value>(debug: Value, optimized: Value) -> Value {
        #if DEBUG
            debug
        #else
            optimized
        #endif
    }

    /// All cases, or in a debug build the first one of each `step`.
    package static func sample<Case>(_ cases: some Sequence<Case>, step: Int) -> [Case] {
        let step = choose(debug: wantsAllCases ? 1 : step, optimized: 1)
        return cases.enumerated().filter { $0.offset.isMultiple(of: step) }.map(\.element)
    }
}
