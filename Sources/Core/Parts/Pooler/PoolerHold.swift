/// How clients wait while the lead moves, or the leader restarts in its place.
extension Pooler {
    package func holds(
        during action: Action, costing disruption: Disruption, _ topology: Topology
    ) -> [Hold] {
        guard longestWait != nil else { return [] }
        let cutover = action.task?.traits(in: topology).cutover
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
        return nodes.map { node in
            var pause = PoolerPause(
                port: writePort, project: topology.desired.project,
                leader: server(from: node, topology))
            pause.spansRegions = topology.desired.spansRegions
            // A distant login takes about a second, and too many would overlap. HAProxy's checks are slower too.
            if pause.spansRegions { (pause.interval, pause.overlap) = (0.25, 8) }
            switch cutover {
            // Over many seconds, frequent logins would take CPU time from pg_upgrade.
            case .upgrade: pause.interval = 0.4
            case .migration, .migrationRollback: (pause.followsRoute, pause.interval) = (true, 0.05)
            case nil: break
            }
            var hold = pause.hold(on: node)
            hold.attempts = waits || isRequired ? nil : Self.attempts
            if whenBusy == .end { hold.lastResort = pause.holdByForce(on: node).command }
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

    /// In fifths of a second, for one look at its end.
    var look = 25
    /// Says for how many hundredths of a second the pause `$mine` lasted, once the container has ended it.
    private var over: String { "\(mark).$mine" }

    /// Another answer is another start: of the next leader, or of the same one. A replica gives none.
    static let leaderStart =
        "SELECT extract(epoch FROM pg_postmaster_start_time()) WHERE NOT pg_is_in_recovery()"

    func hold(on node: NodeName) -> Hold {
        hold(on: node, by: "\(pause)\n\(complain)", within: .seconds(6))
    }

    /// Ends the sessions whose transactions are in the way.
    func holdByForce(on node: NodeName) -> Hold {
        hold(
            on: node, by: "\(pause)\n\(endTransactions)\n\(complain)", within: .seconds(12))
    }

    private func hold(on node: NodeName, by take: String, within limit: Duration) -> Hold {
        // Otherwise the release that follows could end a pause of the next apply.
        let abandoned =
            LockCommands.delayingNextApply(in: project, summary: Hold.ofClients)
            + inside(awaitOutcome)
        var hold = Hold(
            Hold.ofClients, on: node, take: inside(take),
            release: inside(settle + resume),
            whenAbandoned: followsRoute ? nil : (abandoned, .seconds(longest)),
            limit: limit + .seconds(spansRegions ? 6 : 0))
        hold.end = Hold.End(
            query: Query(Script(preluded: inside(lookForEnd), limit: .seconds(15))),
            longest: .seconds(longest))
        return hold
    }

    /// Shell functions that run in the container. `ask` prints the leader's start time.
    ///
    /// `ask` uses PgBouncer's TLS mode, because psql would otherwise retry without TLS during a switchover.
    private var functions: String {
        """
        trusted=$(sed -n '/^server_tls_sslmode = verify-full/,$ s/^server_tls_ca_file = //p' \
        \(PoolerText.folder)/write.ini 2> /dev/null)
        [ -z "$trusted" ] || export PGSSLMODE=verify-full PGSSLROOTCERT="$trusted"
        ask() {
          timeout "$patience" psql -X -q -w -A -t -h \(ShellWord.quoted(leader.host)) -p \(leader.port) \
        -U \(Pooler.role) -d "$1" -c '\(Self.leaderStart)' 2> /dev/null
        }
        clock() { read -r time _ < /proc/uptime; echo "${time%.*}${time#*.}"; }
        isMine() { read -r whose 2> /dev/null < \(mark) && [ "$whose" = "$mine" ]; }
        """
    }

    /// Options of psql. The second setting is for roles with their own `pool_size`, which overrides the first.
    private static let stopGrowth =
        "-c 'SET default_pool_size = 1' -c 'SET max_user_connections = 1'"

    /// Pauses PgBouncer, and continues with the following script only if transactions are still open at the timeout.
    ///
    /// PAUSE aborts logins to the leader that are in progress. PgBouncer then considers the leader broken, and
    /// refuses clients after the pause. The script therefore stops the pools from growing until `watch` reloads the
    /// settings, and waits for the last login. A PAUSE that takes effect after the hold was released is undone.
    ///
    /// A login takes eight round trips, so it gets three seconds unless the leader turns out to be near.
    ///
    /// After a timeout, the shell of busybox prints "Terminated", which is kept out of the error message.
    private var pause: String {
        """
        \(functions)
        patience=3 begun=$(clock)
        since=$(ask "$1") || { begun=$(clock); since=$(ask "$1"); }
        [ -n "$since" ] || { echo 'PgBouncer cannot reach the leader' >&2; exit 1; }
        login=$(($(clock) - begun))
        [ $login -ge 25 ] || patience=\(spansRegions ? 3 : 1)
        \(followsRoute ? "since=$(cat \(PoolerRoute.current)); " : "")mine=$$-$(clock)
        rm -f \(mark).*
        echo "$since" > \(over).since
        echo "$mine" > \(mark)
        for turn in $(seq $((10 * patience))); do
          \(console("SHOW POOLS", "-x \(Self.stopGrowth)")) | grep -q '^sv_login|[1-9]' || break
          sleep 0.05
        done
        begun=$(clock)
        { \(watch)
        } < /dev/null > /dev/null 2>&1 &
        { \(console("PAUSE")); } 2> \(over).errors
        status=$?
        isMine || { \(console("RESUME")); exit 1; }
        case $status in 0) exit ;; 124 | 143) ;; *) cat \(over).errors >&2; exit 1 ;; esac
        """
    }

    /// Ends the pause. The first check is delayed to leave the CPU to Patroni, which needs longer in any case.
    private var watch: String {
        """
        goOn() { \(console("RESUME")) && echo $(($(clock) - begun)) > \(over); }
          waits() { isMine && [ $(($(clock) - begun)) -lt \(100 * longest) ]; }
          sleep 0.5
          \(restoreSettings)
          \(followsRoute ? awaitRoute : awaitLeader)
          if isMine || [ ! -e \(mark) ]; then goOn; fi
        """
    }

    /// Undoes `stopGrowth`, which would otherwise lock a role out of its second database.
    ///
    /// Retries run in the background, so that they do not delay the end of the pause. They stop when the next pause
    /// begins, which reloads the settings itself.
    private var restoreSettings: String {
        """
        \(console("RELOAD")) || {
            for turn in $(seq 60); do
              sleep 1
              if [ ! -e \(over).since ] || \(console("RELOAD")); then break; fi
            done &
          }
        """
    }

    /// Waits until HAProxy routes to a new leader and to no other member.
    ///
    /// A probe does not wait for the previous one, because HAProxy keeps a connection to a stopped leader for a second.
    /// The longer the first login took, the fewer probes there are, down to one in 0.4 s. On a busy server they would
    /// otherwise pile up, and take the CPU that Patroni needs for the promotion.
    ///
    /// HAProxy can still list the old leader for a moment after the new one. It cuts a login that it sent there, and
    /// PgBouncer then refuses clients. So two simultaneous logins have to succeed, one of which round robin would
    /// send to the old leader. HAProxy's checks need less than two seconds, and a busy server may fail every pair.
    private var awaitLeader: String {
        """
        spacing=$((1 + login / 5)) turn=0
          [ $spacing -le \(widestSpacing) ] || spacing=\(widestSpacing)
          while waits && [ ! -e \(over).seen ]; do
            if [ $((turn % spacing)) = 0 ]; then
              { now=$(ask "$1") && [ "${now:-$since}" != "$since" ] && : > \(over).seen; } &
            fi
            turn=$((turn + 1))
            sleep \(interval)
          done
          seen=$(clock)
          while waits && [ $(($(clock) - seen)) -lt \(100 * overlap) ]; do
            [ "$({ ask "$1" & ask "$1"; wait; } | grep -v -x -F "$since" | grep -c .)" != 2 ] || break
          done
        """
    }

    /// The most intervals from one probe to the next.
    private var widestSpacing: Int { max(1, 400 / Int(1000 * interval)) }

    private var awaitRoute: String {
        #"while waits && [ "$(cat \#(PoolerRoute.current))" = "$since" ]; do sleep \#(interval); done"#
    }

    /// If Matriarch is killed, the switch continues on the leader. Clients must not resume before its outcome.
    private var settle: String {
        followsRoute ? "\(isOver) || timeout 8 sh \(PoolerRoute.program) settle || :; " : ""
    }

    /// Keeps clients waiting after Matriarch was killed, because Patroni may already have the request.
    ///
    /// `watch` ends the pause when there is a new leader. If the old leader still responds after the grace period,
    /// the request was probably never sent.
    private var awaitOutcome: String {
        """
        \(functions)
        read -r mine < \(mark) || exit
        patience=3 begun=$(clock)
        while isMine && [ ! -e \(over) ]; do
          if [ $(($(clock) - begun)) -ge \(100 * gracePeriod) ]; then
            [ "$(ask "$1")" != "$(cat \(over).since)" ] || break
          fi
          sleep 0.5
        done
        """
    }

    private var complain: String {
        """
        echo 'not all transactions ended within 3 s' >&2
        exit 1
        """
    }

    /// The pause goes on without who asked for it. By then only those have a server's connection whose
    /// transactions are older than it. PgBouncer closes all others.
    private var endTransactions: String {
        // Before the server's connection come 15 columns, and the client's id is the last one. Names may have any
        // character that one can type.
        let others = Array(repeating: "_", count: 15).joined(separator: " ")
        return """
            comma=$(printf '\\037')
            \(console("SHOW CLIENTS", "-F \"$comma\"")) | while IFS=$comma read -r \(others) link rest; do
              id=${rest##*"$comma"}
              if [ -n "$link" ] && [ "$id" -gt 0 ] 2> /dev/null; then
                \(console("KILL_CLIENT $id")) < /dev/null
              fi
            done
            for turn in 1 2 3 4 5 6 7 8 9 10; do
              if said=$(\(console("SHOW SERVERS"))) && [ -z "$said" ]; then exit 0; fi
              sleep 0.1
            done
            """
    }

    private var isOver: String { "\(console(Self.state)) | grep -q 'paused|no'" }
    /// PgBouncer complains where the container was quicker.
    private var resume: String {
        "rm -f \(mark); \(isOver) || \(console("RESUME")) || \(isOver)"
    }

    static let state = "SHOW STATE"

    /// A PgBouncer that was restarted has forgotten its pause, and nobody says how long that was.
    private var lookForEnd: String {
        """
        for turn in $(seq \(look)); do
          read -r mine < \(mark) || break
          if [ -s \(over) ]; then exec cat \(over); fi
          sleep 0.2
        done
        \(isOver)
        """
    }

    private func console(_ command: String, _ options: String = "") -> String {
        Pooler.console("\(port)", command, options)
    }

    private func inside(_ script: String) -> String {
        Compose.inside(Pooler.service, of: project, running: script, leader.name)
    }
}
