import ArgumentParser
import Core
import Foundation
import Synchronization

/// Plays seeds and says which of them broke a promise.
@main
struct Simulate: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Play the simulated cluster by seed, and say which seed broke a promise.",
        discussion: """
            Each seed is a whole story: a cluster, an edit of its manifest, plan and apply while \
            things go wrong, and a calm end at which the plan has to be empty. The same seed is the \
            same story.
            """)

    @Option(help: "Play this seed alone, and tell its story.") var seed: UInt64?
    @Option(help: "How many seeds to play.") var seeds: UInt64 = 1000
    @Option(help: "The first of them.") var first: UInt64 = 1
    @Option(help: "How many side by side.") var jobs = ProcessInfo.processInfo.activeProcessorCount
    @Option(help: "Stop after so many seeds that failed.") var failures = 1
    @Flag(
        help: """
            Play these stories alone: every seed has one, else every fourth. takeovers: a server is \
            taken over. poolers: clients wait while the lead moves. operations: restores, recoveries \
            and other commands, which every seed has. sites: two sites switch and fail.
            """)
    var only: Kind?

    @Option(help: "Play so many days of matriarch watch, by the first seed.") var days: Int?

    func run() throws {
        if let days {
            let start = try Starts([.threeServers])[.threeServers]
            let (problems, counts) = try Year(seed: first, from: start).play(days: days)
            print(counts.sorted { $0.key < $1.key }.map { "\($1) \($0)" }.joined(separator: ", "))
            print(problems.isEmpty ? "every promise was kept" : problems.joined(separator: "\n"))
            if problems.isEmpty { return }
            throw ExitCode(1)
        }
        let starts = try Starts()
        if let seed { return try tell(seed, starts) }
        let began = ContinuousClock.now
        let result = Seeds(
            first: first, count: seeds, jobs: jobs, failures: failures, only: only
        )
        .play(starts) { failure in
            let again = "  again, with its whole story: make simulate SEED=\(failure.number)\n"
            // At once: a long run may be cut short.
            FileHandle.standardOutput.write(Data("\(failure.text)\n\(again)".utf8))
        }
        let seconds = (ContinuousClock.now - began) / .seconds(1)
        print(
            "\(result.played) seeds in \(String(format: "%.1f", seconds)) s,"
                + " \(result.failures.count) failed")
        if !result.failures.isEmpty { throw ExitCode(1) }
    }

    private func tell(_ number: UInt64, _ starts: Starts) throws {
        let story = Story(seed: number)
        print("seed \(number): \(story.told)")
        let ending = ClusterSimulation(number: number, story: story)
            .play(from: starts[story.shape], isTold: true)
        var run = RunSimulation(seed: number)
        run.play()
        for line in ending.trace { print(line) }
        let takeover = Takeover(seed: number)
        print("\nand \(takeover.told)")
        let taken = takeover.play(starts, isTold: true)
        for line in taken.trace { print(line) }
        print("\nand with clients that wait at a pooler while the lead moves")
        let waiting = PoolerStory(number: number).play(starts, isTold: true)
        for line in waiting.trace { print(line) }
        let operation = OperationStory(seed: number)
        print("\nand \(operation.told)")
        let operated = operation.play(isTold: true)
        for line in operated.trace { print(line) }
        var sites = SiteStory(seed: number)
        sites.play()
        print("\nand with two sites")
        for line in sites.trace { print(line) }
        let problems =
            ending.problems + run.violations + taken.problems + waiting.problems + operated.problems
            + sites.problems
        print(problems.isEmpty ? "every promise was kept" : problems.joined(separator: "\n"))
        if !problems.isEmpty { throw ExitCode(1) }
    }
}

/// Stories that a seed has besides its own.
enum Kind: EnumerableFlag {
    case takeovers, poolers, operations, sites
}

/// A range of seeds, played side by side.
struct Seeds: Sendable {
    var first: UInt64
    var count: UInt64
    var jobs: Int
    /// How many that failed are enough.
    var failures = 1
    /// Nothing but these.
    var only: Kind?

    struct Failure: Sendable {
        var number: UInt64
        var problems: [String]
        var text: String {
            "seed \(number): \(Story(seed: number).told)\n  "
                + problems.joined(separator: "\n  ")
        }
    }

    struct Result: Sendable {
        var played: UInt64 = 0
        /// By number.
        var failures: [Failure] = []
    }

    func play(_ starts: Starts, tell: @Sendable (Failure) -> Void = { _ in }) -> Result {
        let next = Atomic<UInt64>(first)
        let result = Mutex(Result())
        DispatchQueue.concurrentPerform(iterations: jobs) { _ in
            while true {
                let number = next.wrappingAdd(1, ordering: .relaxed).oldValue
                if number >= first + count { return }
                if result.withLock({ $0.failures.count >= failures }) { return }
                let problems = problems(of: number, starts)
                result.withLock {
                    $0.played += 1
                    guard !problems.isEmpty else { return }
                    let failure = Failure(number: number, problems: problems)
                    $0.failures.append(failure)
                    tell(failure)
                }
            }
        }
        var all = result.withLock { $0 }
        all.failures.sort { $0.number < $1.number }
        return all
    }

    /// The cluster's story, one of a random plan for the state machine alone, and one of another kind.
    private func problems(of number: UInt64, _ starts: Starts) -> [String] {
        var others: [String] = []
        if only == .takeovers || only == nil && number % 4 == 0 {
            others = Takeover(seed: number).play(starts).problems
        }
        if only == .poolers || only == nil && number % 4 == 2 {
            others = PoolerStory(number: number).play(starts).problems
        }
        if only == .sites || only == nil && number % 4 == 3 {
            var story = SiteStory(seed: number)
            story.play()
            others = story.problems
        }
        if only == .operations || only == nil {
            others += OperationStory(seed: number).play().problems
        }
        if only != nil { return others }
        let story = Story(seed: number)
        let ending = ClusterSimulation(number: number, story: story).play(from: starts[story.shape])
        var run = RunSimulation(seed: number)
        run.play()
        return ending.problems + run.violations + others
    }
}
