/// What `verify --failover` will do to a cluster that was observed.
struct FailoverTestPlan: Equatable, Sendable {
    struct Member: Equatable, Sendable {
        var name: MemberName
        var node: NodeName
        var container: String
    }

    /// One way from an application to the leader.
    struct Path: Equatable, Sendable {
        /// Such as `HAProxy on a`.
        var name: String
        var address: ContainerAddress
        var endpoint: Endpoint
    }

    let leader: Member
    /// Not empty. The writers run in the container of the first one.
    let replicas: [Member]
    let candidates: [MemberName]
    let paths: [Path]
    /// In seconds.
    let expectedPause: ClosedRange<Int64>
    /// How long the leader stays down if no replica is promoted.
    let promotionLimit: Duration
    let mayLoseCommits: Bool
    let leaderOnlyData: LeaderOnlyData
    /// Whether the test's own commits wait for a replica. Exempt roles and databases do not affect them.
    let isSynchronous: Bool

    /// Refuses unless the cluster is healthy and a replica can be promoted.
    init(_ look: Look) throws(ProcedureRefusal) {
        func refusal(_ reason: String) -> ProcedureRefusal {
            ProcedureRefusal("the failover test did not start, because \(reason)")
        }
        let (desired, status) = (look.topology.desired, ClusterStatus(look))
        let members = look.membersThatRun.sorted { $0.key < $1.key }
            .map { Member(name: $0, node: $1.node, container: $1.container) }
        if let advice = look.observed.adviceDuringFailoverTest {
            throw refusal("another one is running: \(advice)")
        }
        guard !look.observed.isStandby else {
            throw refusal("a standby site accepts no writes to measure")
        }
        guard status.isHealthy, look.unseen.isEmpty, look.leftAlone.isEmpty, !look.health.isPaused,
            look.topology.members.allSatisfy({ look.health.isSound($0.name) }),
            let leader = members.first(where: { $0.name == look.health.leader }),
            let configuration = look.observed.configuration?.value
        else {
            throw refusal(
                "it needs a healthy cluster. \(status.verdict.summaryWithCause). See matriarch status"
            )
        }
        if let gap = look.plan.concerns.first(where: { $0.code == .statisticsUnavailable }) {
            throw refusal("\(gap.text). See matriarch status")
        }
        self.leader = leader
        replicas = members.filter { $0 != leader }
        candidates = look.successors.ready
        guard !candidates.isEmpty, !replicas.isEmpty else {
            throw refusal("no replica can be promoted\(look.successors.whoMayNotLead)")
        }
        let isDumped = look.health.leading?.activity?.transaction?.isDump == true
        let container = look.observed.nodes[leader.node]?.value?.container(leader.name.service)
        if let work = container.flatMap(look.observed.work)?.phrase
            ?? (isDumped ? "a dump is in progress" : nil)
        {
            throw refusal("it would interrupt \(leader.name): \(work). Run it again afterwards")
        }
        let strictMode = StrictMode(look.health)
        guard !candidates.contains(where: { strictMode.stopsWrites(to: $0, without: leader.name) })
        else {
            throw refusal(
                "in strict synchronous mode, the new leader would accept no writes until \(leader.name) has rejoined. Add a replica"
            )
        }
        paths = desired.components.withContainers.filter { type(of: $0).isWayIn }.flatMap { way in
            desired.nodes.filter { way.nodes.contains($0.name) }.compactMap { node in
                let address = node.advertisedAddress
                return way.ports.first.map {
                    Path(
                        name: "\(type(of: way).title) on \(node.name)",
                        address: ContainerAddress(way.service, on: node.name),
                        endpoint: Endpoint(
                            address.isLoopback ? way.service.rawValue : address, $0.port))
                }
            }
        }
        guard !paths.isEmpty else {
            throw refusal("it writes through HAProxy, and the manifest has none")
        }
        func seconds(_ key: String, or standard: Int64) -> Int64 {
            min(max(configuration[key]?.integer ?? standard, 0), 600)
        }
        // The lock was renewed at most one loop before the fault.
        let ttl = max(seconds("ttl", or: 30), 20)
        let latest = ttl + seconds("primary_race_backoff", or: 0) + 10
        expectedPause = max(ttl - seconds("loop_wait", or: 10), 0)...latest
        promotionLimit = .seconds(latest + seconds("retry_timeout", or: 10) + 10)
        mayLoseCommits = Self.mayLoseCommits(look)
        leaderOnlyData = LeaderOnlyData(of: leader.name, look.topology, look.health)
        isSynchronous =
            Rules.synchronousStandbys(configuration) > 0
            && look.health.leading?.activity?.waitsForStandby != false
    }

    /// Whether some commits of applications return before a replica has them.
    static func mayLoseCommits(_ look: Look) -> Bool {
        look.leaderStatistics.value == nil
            || look.health.hasUnconfirmedCommits(in: look.topology.desired)
    }

    static func mayLoseData(_ look: Look) -> Bool {
        mayLoseCommits(look)
            || !LeaderOnlyData(of: look.health.leader, look.topology, look.health).losses.isEmpty
    }

    /// Consent covers only the losses of the plan that was shown.
    func refuseLosses(beyond shown: FailoverTestPlan) throws(ProcedureRefusal) {
        let (data, known) = (leaderOnlyData, shown.leaderOnlyData)
        guard
            mayLoseCommits && !shown.mayLoseCommits
                || known.gap == nil && (data.gap != nil || !data.names.isSubset(of: known.names))
        else { return }
        throw ProcedureRefusal(
            "the failover test did not start, because it could now lose more data than its plan showed. Run it again"
        )
    }

    var lines: [String] {
        [
            "Failover test",
            "  1  start a writer through each of: \(paths.map(\.name).joined(separator: ", "))",
            "  2  freeze the leader \(leader.name) on \(leader.node) without warning",
            "  3  wait until Patroni promotes \(candidates.map(\.rawValue).joined(separator: " or ")),"
                + " for at most \(promotionLimit.wholeSeconds) s",
            "  4  kill and start \(leader.name), and wait until it has rejoined. If no replica was promoted, make it the leader again",
            "",
            "All applications lose their connections, and cannot write for about"
                + " \(expectedPause.lowerBound) to \(expectedPause.upperBound) s.",
            mayLoseCommits
                ? "The most recent commits can be lost, because not all commits wait for a replica."
                : "No confirmed commit is lost, unless its session has turned synchronous_commit off.",
        ] + leaderOnlyData.losses.map { "Data lost: \($0)." } + [""]
    }
}
