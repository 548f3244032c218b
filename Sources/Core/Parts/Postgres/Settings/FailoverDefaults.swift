/// The settings of Patroni's dynamic configuration that protect commits and limit stalls unless the manifest says
/// otherwise. docs/operate/failover.md has their reasons.
enum FailoverDefaults {
    /// PostgreSQL ends the session of a silent client after 17 seconds, and so releases its locks. Spilo's own values
    /// take half an hour.
    static let keepalives: [String: JSONValue] = [
        "tcp_keepalives_idle": .int(5), "tcp_keepalives_interval": .int(3),
        "tcp_keepalives_count": .int(4),
    ]

    /// Keepalives are not sent while data is unacknowledged, and this sysctl ends such a connection after 13 seconds.
    /// `tcp_user_timeout` would also end that of a client that only pauses while it reads a large result.
    static let sysctls = ["net.ipv4.tcp_retries2": "5"]

    /// The parameters of the preset `fast`, which also gives up on a silent standby when Patroni does. A replica that
    /// has just looked for WAL in vain sleeps for `wal_retrieve_retry_interval`, even if it is being promoted.
    static let fastParameters = keepalives.merging([
        "wal_sender_timeout": .string("20s"), "wal_retrieve_retry_interval": .string("1s"),
    ]) { $1 }

    static let timingKeys = ["ttl", "loop_wait", "retry_timeout"]
}

extension Desired {
    /// Adds the defaults to what the manifest declares. A declared value wins, and so does a `null`.
    /// - Parameter isSynchronous: `postgres.synchronous` as a switch; `nil` if it is omitted.
    mutating func addFailoverDefaults(isSynchronous: Bool?) {
        let declared = postgres.configuration
        // A preset's other timeouts need not fit a declared one.
        if rollout.recovery == nil, FailoverDefaults.timingKeys.allSatisfy({ declared[$0] == nil })
        {
            rollout.recovery = spansRegions ? .balanced : .fast
        }
        var defaults = rollout.recovery?.settings.mapValues { JSONValue.int(Int64($0)) } ?? [:]
        if declared["synchronous_mode"] == nil {
            defaults.merge(postgres.replication(isSynchronous: isSynchronous, servers: nodes.count))
            { $1 }
        }
        var parameters = FailoverDefaults.keepalives
        if rollout.recovery == .fast {
            parameters = FailoverDefaults.fastParameters
            // A failover from a leader that could still recover must not lose commits. A role or database that
            // declares the risk for its own commits does not slow the failover for all others.
            let commit = SettingOverride(
                name: "synchronous_commit",
                value: postgres.parameter("synchronous_commit")?.plainText)
            if Rules.synchronousStandbys(declared.filled(from: .object(defaults))) > 0,
                !commit.defeatsSynchronousCommit, declared["master_start_timeout"] == nil
            {
                defaults["primary_start_timeout"] = .int(10)
            }
        }
        // PostgreSQL ignores the case of names, and a member's local configuration takes precedence.
        parameters = parameters.filter { postgres.parameter($0.key) == nil }
        defaults["postgresql"] = .object(["parameters": .object(parameters)])
        postgres.configuration = declared.filled(from: .object(defaults))
    }
}

extension Postgres {
    /// The safest replication mode in which writes continue while one member is down, as in a rolling update.
    fileprivate func replication(isSynchronous: Bool?, servers: Int) -> [String: JSONValue] {
        let hasOwnStandbys = StrictMode.setting(in: configuration) == StrictMode.standbyNames
        guard isSynchronous ?? (possibleStandbys > 0 && !hasOwnStandbys) else {
            return ["synchronous_mode": .bool(false), StrictMode.ofPatroni: .bool(false)]
        }
        // Patroni 3 treats the mode `quorum` as off.
        let lacksQuorum = ([image] + members.compactMap(\.image)).contains {
            $0.isSpilo(before: [4])
        }
        // The loss of the only server cannot be planned for.
        let most = mostMembersOnOneServer(of: nodes?.count ?? servers)
        let together = most <= possibleStandbys ? most : 1
        // Patroni makes do with fewer standbys than the count, and strict mode waits for one.
        var settings: [String: JSONValue] = [
            "synchronous_mode": lacksQuorum ? .bool(true) : .string("quorum"),
            StrictMode.ofPatroni: .bool(possibleStandbys > together),
        ]
        if together > 1 { settings["synchronous_node_count"] = .int(Int64(together)) }
        return settings
    }

    /// Members that are not pinned are spread evenly.
    private func mostMembersOnOneServer(of servers: Int) -> Int {
        let pinned = Dictionary(grouping: members, by: \.node).values.map(\.count)
        let used = max(1, pinned.count, members.count < memberCount ? servers : 0)
        return max(pinned.max() ?? 0, (memberCount + used - 1) / used)
    }

    /// How many replicas can confirm commits, whichever member is the leader.
    private var possibleStandbys: Int {
        let unpinned = Array(repeating: tags, count: max(0, memberCount - members.count))
        let eligible = (members.map { tags.merging($0.tags) { $1 } } + unpinned).count {
            !Rules.isNeverSynchronous($0) && $0["nostream"] != .bool(true)
                && $0["replicatefrom"]?.string == nil
        }
        return min(eligible, memberCount) - 1
    }
}

extension Observed {
    /// Whether a member runs Patroni 3 or older, which treats the mode `quorum` as off.
    var lacksQuorumMode: Bool {
        members.values.contains { $0.value?.patroniVersion?.isVersion(since: [4]) == false }
    }
}

extension Postgres {
    /// The dynamic configuration with a mode that the members understand. An update to Spilo 4 gets the quorum
    /// after its last member.
    func configuration(for observed: Observed) -> JSONValue {
        let isUpdated = ([image] + members.compactMap(\.image)).allSatisfy {
            $0.isPlainSpilo && $0.tag?.isVersion(since: [4]) == true
        }
        guard observed.lacksQuorumMode, !isUpdated, Rules.synchronousStandbys(configuration) == .max
        else { return configuration }
        return configuration.merged(with: .object(["synchronous_mode": .bool(true)]))
    }
}

extension JSONValue {
    /// This value, with the keys of `defaults` that it lacks.
    fileprivate func filled(from defaults: JSONValue) -> JSONValue {
        guard let own = object, let others = defaults.object else { return self }
        return .object(own.merging(others) { $0.filled(from: $1) })
    }
}
