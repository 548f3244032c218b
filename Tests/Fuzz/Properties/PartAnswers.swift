@testable import Core

/// The properties of what PgBouncer's console prints.
enum PoolerPromises {
    static func check(_ bytes: [UInt8]) throws {
        guard
            let answer = try reading("console", as: AnswerProblem.self, { try PoolerAnswer(bytes) })
        else { return }
        // Reading a saved answer caps these two counts.
        var expected = answer
        expected.leaderSessions = min(answer.leaderSessions, 1_000_000)
        expected.busyLeaderSessions = min(answer.busyLeaderSessions, 1_000_000)
        try promise(PoolerAnswer(answer.json) == expected, "an answer changes when it is saved")
        try promise(
            answer.fullPool?.isFitForPeople != false, "a full-pool message with control characters")
    }
}

/// The properties of the rules that a server's firewall file records.
enum FirewallPromises {
    static func check(_ bytes: [UInt8]) throws {
        guard let rules = FirewallRules(json: String(decoding: bytes, as: UTF8.self)) else {
            return
        }
        try promise(
            FirewallRules(json: rules.json) == rules, "the rules change when they are saved")
        let networks = (rules.servers + rules.clients + rules.monitoring).joined()
        try promise(
            networks.utf8.allSatisfy("0123456789abcdefABCDEF.:/".utf8.contains),
            "text that is not an address would get into the rules")
        let joined = rules.joined(with: rules)
        try promise(
            joined.joined(with: rules) == joined, "merging the same rules again changes them")
    }
}
