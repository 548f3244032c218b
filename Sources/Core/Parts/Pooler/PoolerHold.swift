/// How clients wait while the lead moves, or the leader restarts in its place.
extension Pooler {
    package func holds(
        during action: Action, costing disruption: Disruption, _ topology: Topology
    ) -> [Hold] {
        holds(
            during: action, moving: action.task?.traits(in: topology).cutover, costing: disruption,
            topology)
    }

    fileprivate func holds(
        during action: Action, moving cutover: Traits.Cutover?, costing disruption: Disruption,
        _ topology: Topology
    ) -> [Hold] {
        switch action {
        case .patroni(.switchover): break
        case .task where cutover != nil: break
        // Of a replica it costs less.
        case .patroni(.restart), .patroni(.restartNow):
            guard disruption >= .writePause else { return [] }
        default: return []
        }
        // Whoever asks for a restart may want to mend a leader that hangs.
        let waits = if case .patroni(.restartNow) = action { false } else { whenBusy == .wait }
        // A cutover can wait for a quiet moment, and would otherwise fail transactions.
        let isRequired = [.upgrade, .migration].contains(cutover) && whenBusy != .end
        let own = topology.holdingPoolers.map { node in
            var pause = PoolerPause(
                port: writePort, project: topology.desired.project,
                leader: server(from: node, topology))
            pause.spansRegions = topology.desired.spansRegions || cutover == .site
            // A distant login takes about a second, and too many would overlap. HAProxy's checks are slower too.
            if pause.spansRegions { (pause.interval, pause.overlap) = (0.25, 8) }
            switch cutover {
            // Over many seconds, frequent logins would take CPU time from pg_upgrade.
            case .upgrade: pause.interval = 0.4
            case .migration, .migrationRollback: (pause.followsRoute, pause.interval) = (true, 0.05)
            // HAProxy uses the leader of only one site at a time.
            case .site: pause.overlap = 0
            case nil: break
            }
            var hold = pause.hold(on: node)
            hold.attempts = waits || isRequired ? nil : Self.attempts
            hold.endsSessions = whenBusy == .end
            if hold.attempts != nil {
                let last = hold.endsSessions ? pause.holdByForce : pause.holdNewTransactions
                hold.lastResort = last(node).command
            }
            return hold
        }
        // The other site's clients write to the same primary.
        guard cutover == .site, let site = topology.desired.otherSite, let pooler = site.pooler
        else { return own }
        return own
            + pooler.holds(
                during: action, moving: cutover, costing: disruption,
                Topology(desired: site, members: [])
            )
            .map {
                var hold = $0
                hold.node = site.qualified(hold.node)
                return hold
            }
    }

    /// A few seconds each, with as long a rest after it.
    private static let attempts = 5
}

/// The commands of a pause, for one server.
///
/// The container itself ends a pause: as soon as another leader takes writes, and at the latest after a while. So
/// nobody waits for a docker or a network that is slow.
struct PoolerPause {
    /// Of the process for writes.
    var port: UInt16
    var project: Project
    /// Where PgBouncer finds the leader.
    var leader: DatabaseEndpoint
    /// Names the present pause, in the container; gone once it is to end.
    var mark = "\(PoolerText.scratch)/pause"
    /// In seconds. Shorter than clients wait for a login (`client_login_timeout`).
    var longest = 45
    /// The shortest time between two probes for the leader, in seconds.
    var interval = 0.1
    /// For how many seconds HAProxy may list both the old and the new leader.
    var overlap = 2
    /// The pause is for a migration, and ends when the route changes instead of the leader.
    var followsRoute = false
    /// The next leader may be much farther away than the present one.
    var spansRegions = false
    /// For how many seconds after Matriarch was killed a switchover that it requested may still stop the leader.
    var gracePeriod = 10

    /// How many fifths of a second one query waits for the end of the pause.
    var polls = 25

    enum Verb: String {
        case pause, force, release
        case pauseNew = "pause-new"
        case awaitOutcome = "await-outcome"
        case reportEnd = "report-end"
    }

    private static let program = ServerProgram(PackageResources.pooler_hold_sh)

    func hold(on node: NodeName) -> Hold { hold(on: node, by: .pause, within: .seconds(6)) }

    /// Holds new transactions although older ones are still open. Those end with the old leader.
    func holdNewTransactions(on node: NodeName) -> Hold {
        hold(on: node, by: .pauseNew, within: .seconds(12))
    }

    /// Terminates the sessions whose transactions block the pause.
    func holdByForce(on node: NodeName) -> Hold { hold(on: node, by: .force, within: .seconds(12)) }

    private func hold(on node: NodeName, by verb: Verb, within limit: Duration) -> Hold {
        // Otherwise the release that follows could end a pause of the next apply.
        let abandoned =
            LockCommands.delayingNextApply(in: project, summary: Hold.ofClients)
            + script(.awaitOutcome)
        var hold = Hold(
            Hold.ofClients, on: node, take: script(verb), release: script(.release),
            whenAbandoned: followsRoute ? nil : (abandoned, .seconds(longest)),
            limit: limit + .seconds(spansRegions ? 6 : 0))
        hold.kind = .clients
        hold.end = Hold.End(
            query: Query(Script(preluded: script(.reportEnd), limit: .seconds(15))),
            longest: .seconds(longest))
        return hold
    }

    /// The most intervals from one probe to the next.
    private var widestSpacing: Int { max(1, 400 / Int(1000 * interval)) }

    private func script(_ verb: Verb) -> String {
        let text = Self.program.text(with: [
            "verb": verb.rawValue, "sockets": PoolerText.scratch, "port": port,
            "settings": "\(PoolerText.folder)/write.ini",
            "leader_host": leader.host, "leader_port": leader.port, "role": Pooler.role,
            "database": leader.name, "mark": mark,
            "route": followsRoute ? PoolerRoute.current : "", "route_program": PoolerRoute.program,
            "near_timeout": spansRegions ? 3 : 1,
            "longest": longest, "interval": interval, "overlap": overlap,
            "grace_period": gracePeriod, "widest_spacing": widestSpacing, "polls": polls,
        ])
        return Compose.inside(Pooler.service, of: project, running: text)
    }
}
