/// What PgBouncer says of itself.
struct PoolerAnswer: Equatable {
    var version = ""
    /// Of both of its processes.
    var clients = 0
    var waiting = 0
    var servers = 0
    /// How long the first client in a queue has waited, in seconds.
    var longest = 0
    /// The role and the database of that queue.
    var waitingRole: String?
    var waitingDatabase: String?
    /// How many server connections are in use in the databases that have a queue.
    var busy = 0
    /// The connections to the leader that serve applications, and how many of them are in use.
    var leaderSessions = 0
    var busyLeaderSessions = 0
    var isPaused = false
    /// Why nobody can log in.
    var refusal: String?
    /// Whether a non-superuser owns the lookup function or its schema.
    var isLookupUntrusted = false
    /// How many databases clients can connect to, without `postgres`; `nil`: PgBouncer could not ask.
    var databases: Int?

    /// Of `pooler_status.sh`: the tables of each process, each with its header.
    init(_ bytes: [UInt8]) throws(AnswerProblem) {
        var header: [Substring] = []
        var processes = 0
        var pools: [String: (busy: Int, hasQueue: Bool)] = [:]
        let text = String(decoding: bytes, as: UTF8.self)
        for line in text.split(whereSeparator: \.isNewline) {
            let fields = line.split(separator: "|", omittingEmptySubsequences: false)
            switch fields[0] {
            case "version", "key", "database": header = fields
            case "login": refusal = fields.count > 1 ? fields[1...].joined(separator: "|") : nil
            case "lookup check" where fields.count == 3:
                isLookupUntrusted = fields[1] == "untrusted"
                databases = Int(fields[2]).map { min(max($0, 0), 1_000_000) }
            case "paused" where header.first == "key" && fields.last == "yes": isPaused = true
            default:
                switch header.first {
                case "version":
                    version = fields[0].split(separator: " ").last.map(String.init) ?? ""
                    processes += 1
                case "database" where fields[0] != "pgbouncer" && fields.count == header.count:
                    let (queued, counted, waited) = (waiting, servers, longest)
                    let active = add(header, fields)
                    if longest > waited, let role = fields.dropFirst().first {
                        (waitingRole, waitingDatabase) = (String(role), String(fields[0]))
                    }
                    if processes == 1, fields.dropFirst().first != Pooler.role[...] {
                        leaderSessions += servers - counted
                        busyLeaderSessions += active
                    }
                    // All roles share a database's limit.
                    let pool = pools["\(processes) \(fields[0])"] ?? (0, false)
                    pools["\(processes) \(fields[0])"] = (
                        pool.busy + active, pool.hasQueue || waiting > queued
                    )
                default: break
                }
            }
        }
        busy = pools.values.reduce(0) { $0 + ($1.hasQueue ? $1.busy : 0) }
        guard processes == 2 else {
            throw AnswerProblem(
                asked: "PgBouncer", saw: bytes, expected: "status output from both of its processes"
            )
        }
    }

    /// Adds one pool to the totals, and returns the number of its server connections that are in use.
    private mutating func add(_ names: [Substring], _ fields: [Substring]) -> Int {
        var active = 0
        for (name, field) in zip(names, fields) {
            // A server's numbers may be any.
            let number = min(max(Int(field) ?? 0, 0), 1_000_000)
            switch name {
            case "cl_active": clients += number
            case "cl_waiting":
                clients += number
                waiting += number
            case "sv_active":
                servers += number
                active = number
            case "sv_idle", "sv_used", "sv_tested": servers += number
            case "maxwait": longest = max(longest, number)
            default: break
            }
        }
        return active
    }

    init?(_ json: JSONValue) {
        guard let version = json["version"]?.string else { return nil }
        func number(_ key: String) -> Int {
            if case .int(let count) = json[key] { Int(clamping: count) } else { 0 }
        }
        self.version = version
        (clients, waiting) = (number("clients"), number("waiting"))
        (servers, longest) = (number("servers"), number("longest_wait_seconds"))
        waitingRole = json["waiting_role"]?.string
        waitingDatabase = json["waiting_database"]?.string
        busy = number("busy_servers")
        leaderSessions = min(max(number("leader_sessions"), 0), 1_000_000)
        busyLeaderSessions = min(max(number("busy_leader_sessions"), 0), 1_000_000)
        isPaused = json["is_paused"] == .bool(true)
        refusal = json["refusal"]?.string
        isLookupUntrusted = json["is_lookup_untrusted"] == .bool(true)
        if case .int = json["databases"] { databases = min(max(number("databases"), 0), 1_000_000) }
    }

    var json: JSONValue {
        .fields([
            "version": .string(version), "clients": .int(Int64(clients)),
            "waiting": .int(Int64(waiting)), "servers": .int(Int64(servers)),
            "longest_wait_seconds": .int(Int64(longest)), "is_paused": .bool(isPaused),
            "waiting_role": waitingRole.map { .string($0) },
            "waiting_database": waitingDatabase.map { .string($0) },
            "busy_servers": busy > 0 ? .int(Int64(busy)) : nil,
            "leader_sessions": leaderSessions > 0 ? .int(Int64(leaderSessions)) : nil,
            "busy_leader_sessions": busyLeaderSessions > 0 ? .int(Int64(busyLeaderSessions)) : nil,
            "refusal": refusal.map { .string($0) },
            "is_lookup_untrusted": isLookupUntrusted ? .bool(true) : nil,
            "databases": databases.map { .int(Int64($0)) },
        ])
    }

    /// Describes a queue that busy connections cause. A short queue is normal, and a hold has no busy connection.
    var fullPool: String? {
        guard !isPaused, busy > 0, longest >= 10 else { return nil }
        return "has a full pool: \(plural(busy, "connection")) in use, and"
            + " \(plural(waiting, "client")) waiting for up to \(longest) s" + waitingPool
    }

    /// The role and the database of the longest queue, to follow a sentence.
    var waitingPool: String {
        guard let waitingRole, let waitingDatabase else { return "" }
        return " (role \(waitingRole.safeForTerminal), database \(waitingDatabase.safeForTerminal))"
    }

    /// The refusal, unless Matriarch's own login only waited in a queue for busy connections.
    var loginFailure: String? {
        // The login uses the port for writes, so a short queue of readers does not explain it.
        let wasQueued = fullPool != nil || !isPaused && busy > 0 && busyLeaderSessions > 0
        return wasQueued && refusal?.hasPrefix(Self.timeout) == true ? nil : refusal
    }

    static let timeout = "the login timed out"

    var words: String {
        let queue =
            waiting == 0 ? "" : ", \(waiting) waiting (longest wait \(longest) s)"
        return plural(clients, "client") + " on " + plural(servers, "connection") + queue
    }
}

extension Observed {
    /// Those that answered.
    var poolers: [NodeName: PoolerAnswer] {
        (components[Pooler.service] ?? [:]).compactMapValues { $0.value.flatMap(PoolerAnswer.init) }
    }
}

extension Pooler {
    /// Without a leader, the login always waits for its whole limit, and a repair waits for the observation.
    package var question: ComponentQuestion? { .inspection(login(within: loginSeconds)) }

    package func secondQuestion(after answer: JSONValue) -> Inspection<JSONValue>? {
        PoolerAnswer(answer)?.loginFailure?.hasPrefix(PoolerAnswer.timeout) == true
            ? login(within: loginSeconds + 4) : nil
    }

    /// A first login needs two server connections, of eight round trips each.
    private var loginSeconds: Int { spansRegions ? 5 : 2 }

    private func login(within seconds: Int) -> Inspection<JSONValue> {
        Inspection(
            "pooler", at: .service(Self.service), within: .seconds(seconds + 13),
            statusProgram(query: Self.lookupCheck, seconds: seconds)
        ) { output, _ in try PoolerAnswer(output).json }
    }

    /// Reads the pools at the end of a window. It tries no login, which would wait in a full pool.
    func queues(after seconds: Int) -> Inspection<PoolerAnswer> {
        Inspection(
            "pooler", at: .service(Self.service), within: .seconds(seconds + 8),
            (seconds > 0 ? "sleep \(seconds)\n" : "") + statusProgram(query: "", seconds: 0)
        ) { output, _ in try PoolerAnswer(output) }
    }

    private func statusProgram(query: String, seconds: Int) -> String {
        Self.status.text(with: [
            "sockets": PoolerText.scratch, "settings": "\(PoolerText.folder)/write.ini",
            "write_port": writePort, "read_port": readPort, "role": Self.role, "query": query,
            "seconds": seconds,
        ])
    }

    private static let status = ServerProgram(PackageResources.pooler_status_sh)

    /// One transaction that checks who owns the lookup function, calls it, and counts the databases.
    static let lookupCheck = """
        SET LOCAL search_path = pg_catalog, pg_temp;
        SELECT 'lookup check', CASE WHEN \(isLookupUntrusted)
        THEN 'untrusted' ELSE (SELECT 'trusted' FROM \(lookUp)('')) END,
        (SELECT count(*) FROM pg_database WHERE datallowconn AND NOT datistemplate AND datname <> 'postgres')
        """

    package func trouble(_ answer: JSONValue, on node: NodeName) -> String? {
        guard let answer = PoolerAnswer(answer) else { return nil }
        if let refusal = answer.loginFailure { return "refuses logins: \(refusal)" }
        return answer.longest < Self.longestQueue || answer.fullPool != nil
            ? nil : "has clients waiting for up to \(answer.longest) s"
    }

    package func isRefused(_ answer: JSONValue) -> Bool {
        PoolerAnswer(answer)?.loginFailure != nil
    }

    func reportFullPools(_ concerns: Concerns) {
        for (node, answer) in concerns.observed.poolers.sorted(by: { $0.key < $1.key }) {
            guard let text = answer.fullPool else { continue }
            let address = ContainerAddress(Self.service, on: node)
            concerns.tell(
                code: .poolerPoolFull, .connections, .critical, of: .container(address),
                "\(address) \(text)", remedy: fullPoolRemedy)
        }
    }

    private var fullPoolRemedy: String {
        let cause =
            isInSessionMode
            ? "close idle clients, each of which keeps a connection in session mode"
            : "find the slow queries and open transactions with matriarch top"
        let setting = settings["max_user_connections"] == nil ? "" : ", max_user_connections"
        return "\(cause), or raise pooler.poolSize\(setting) or the role's connectionLimit"
    }

    /// In seconds. No hold takes as long.
    private static let longestQueue = 50

    package static func words(_ answer: JSONValue) -> String? { PoolerAnswer(answer)?.words }

    package func promises(_ look: Look) -> [Promise] {
        let answers = look.observed.components[Self.service] ?? [:]
        return nodes.sorted().map { node in
            let reading = answers[node] ?? .unreachable("its container is not running")
            let fullPool = reading.value.flatMap(PoolerAnswer.init)?.fullPool
            let isPaused = reading.value.flatMap(PoolerAnswer.init)?.isPaused == true
            let trouble =
                fullPool ?? reading.value.flatMap { self.trouble($0, on: node) }
                ?? (isPaused ? "is paused, so clients wait" : nil)
            return Promise(
                code: .checkPooler,
                "PgBouncer on \(node) accepts clients",
                reading.value == nil ? .unknown : trouble == nil ? .holds : .broken,
                trouble ?? reading.value.flatMap(Self.words) ?? reading.reason
                    ?? "PgBouncer did not respond",
                remedy: fullPool == nil
                    ? "check its log: matriarch logs \(Self.service)@\(node)" : fullPoolRemedy)
        }
    }
}
