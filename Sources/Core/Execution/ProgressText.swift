extension Condition {
    /// A container that starts normally refuses connections and reports odd states for a while. So the log says only
    /// what a step is waiting for, and shows the observed state once the wait is unusually long.
    func progressText(_ verdict: Verdict, after elapsed: Duration) -> String? {
        if case .underWay = verdict { return nil }
        guard elapsed < .seconds(30), let awaited else { return nil }
        return "waiting for \(awaited)"
    }

    private var awaited: String? {
        switch self {
        case .containerHealthy, .componentWorks, .etcdMemberHealthy, .memberHealthy:
            "it to become healthy"
        case .streaming(let member, _): "\(member) to stream from the leader"
        case .noPendingRestart, .restarted: "PostgreSQL to start"
        case .leads(let member): "\(member) to become the leader, and for replicas to follow it"
        case .memberServes(let member): "\(member) to accept connections"
        case .leadsFirst(let member): "\(member) to become the leader"
        case .followsOtherSite: "this site to stream from the other one"
        case .leaderReplaced: "Patroni to promote a replica"
        case .someoneLeads, .leaderRuns: "a leader"
        case .commandSucceeded, .imagePresent, .containerStopped, .containerAbsent,
            .etcdMemberAbsent,
            .configurationHolds, .memberForgotten:
            nil
        }
    }
}
