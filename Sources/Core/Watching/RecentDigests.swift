/// The digests of the images that a waiting plan would pull.
///
/// Docker Hub counts each question as a pull, so asking in every round would use up the servers' quota.
struct RecentDigests {
    private var digests: [NodeName: [ImageReference: Reading<String>]] = [:]
    private var askedAt: Int64 = 0
    /// The manifest and the approvals at that time. An approver may have seen a newer digest.
    private var inputs = ""

    private static let life: Int64 = 3600

    /// The digests that are still valid. After that, a new period begins.
    mutating func valid(for order: Watcher.Order, at now: Int64)
        -> [NodeName: [ImageReference: Reading<String>]]
    {
        let current = "\(order.manifest) \(order.approvals ?? [])"
        if current != inputs || !(askedAt..<askedAt + Self.life).contains(now) {
            (digests, askedAt, inputs) = ([:], now, current)
        }
        return digests
    }

    mutating func keep(from look: Look) { digests = look.observed.digests ?? [:] }
}
