import Foundation

/// The share of a long test that this run performs, so that no part of `make drills` takes more than 20 minutes.
///
/// `MATRIARCH_SHARD=2/3` selects the second of three shares. Without the variable, the whole test runs.
enum Shard {
    private static let numbers = (ProcessInfo.processInfo.environment["MATRIARCH_SHARD"] ?? "1/1")
        .split(separator: "/").compactMap { Int($0) }

    /// This shard's cases. Each case belongs to exactly one shard.
    static func cases<Case>(of all: some Sequence<Case>) -> [Case] {
        precondition(
            numbers.count == 2 && numbers[0] >= 1 && numbers[0] <= numbers[1],
            "MATRIARCH_SHARD must look like 2/3")
        return all.enumerated().filter { $0.offset % numbers[1] == numbers[0] - 1 }.map(\.element)
    }

    /// This shard's share of a period or of a number of repetitions.
    static func share(of total: Int) -> Int { cases(of: 0..<total).count }
}
