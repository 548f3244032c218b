@testable import Core

/// Every text is a policy or has located problems, and the next window that a policy announces is the earliest one.
enum PolicyPromises {
    /// 2027-01-15 at 08:00.
    private static let now: Int64 = 1_800_000_000

    static func check(_ bytes: [UInt8]) throws {
        let policy: Policy
        do throws(Policy.Problems) {
            policy = try Policy(bytes, file: "p")
        } catch {
            try promise(!error.all.isEmpty, "neither a policy nor a problem")
            return try ManifestPromises.check(error.all, in: bytes)
        }
        for warning in policy.ineffectiveSettings(at: now) {
            try promise(warning.isFitForPeople, "a warning with control characters: \(warning)")
        }
        let horizon = now + 8 * 86_400
        let terms = [policy.usual] + policy.clusters.sorted { $0.key < $1.key }.map(\.value)
        for windows in terms.prefix(3).map(\.windows) {
            let announced = windows.nextOpening(from: now).flatMap { $0 < horizon ? $0 : nil }
            let found = firstOpening(of: windows, before: horizon)
            try promise(
                announced == found,
                "the next window is at \(found ?? -1), but \(announced ?? -1) is announced")
        }
    }

    /// Tries every minute, where `nextOpening` tries only the edges of the spans.
    private static func firstOpening(of windows: Windows, before horizon: Int64) -> Int64? {
        stride(from: now, to: horizon, by: 60).first { moment in
            Windows.margin.allSatisfy { windows.isOpen(at: moment + $0) }
        }
    }
}
