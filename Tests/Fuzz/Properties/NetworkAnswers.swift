import Core

/// The properties of what the measurements between servers print.
enum NetworkPromises {
    static func check(_ bytes: [UInt8]) throws {
        let times = RoundTrips.shortestTimes(in: bytes).values
        try promise(times.allSatisfy { (0...2000).contains($0) }, "a round trip beyond the timeout")
        let check = LargePackets.verdict(from: "a", to: ["b", "c"], bytes)
        try promise(check.verdict == .holds || check.remedy != nil, "a failure without a remedy")
    }
}
