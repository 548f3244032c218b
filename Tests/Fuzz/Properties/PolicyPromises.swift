@testable import Core

/// Every text is a policy or has located problems, and the next window that a policy announces is open.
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
        for terms in [policy.usual] + policy.clusters.values {
            guard let next = terms.windows.nextOpening(from: now) else { continue }
            try promise(
                next >= now && terms.windows.isOpen(at: next), "the next window is not open")
        }
    }
}
