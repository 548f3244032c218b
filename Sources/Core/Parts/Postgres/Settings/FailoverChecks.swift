import LibYAML

extension Checks {
    /// Warns about values that Patroni accepts, but that prevent an automatic failover or delay it for long.
    mutating func failoverSettings() {
        guard root["postgres"]["replicas"].int != 0 else { return }
        let (view, path) = (root["postgres"]["configuration"], "postgres.configuration")
        let lag = view["maximum_lag_on_failover"]
        // Less than one WAL page was meant as "no limit", as seconds or as megabytes.
        if let bytes = lag.text.flatMap({ Int($0) }), bytes < 8192 {
            warn(
                lag.mark,
                "\(path).maximum_lag_on_failover is \(bytes), so even a slight replication lag prevents a failover",
                hint:
                    "set a size in bytes, such as 1048576, and use postgres.synchronous to avoid losing commits"
            )
        }
        for key in ["ttl", "primary_start_timeout", "master_start_timeout"] {
            guard let seconds = view[key].text.flatMap({ Int($0) }), seconds >= 3600 else {
                continue
            }
            warn(
                view[key].mark,
                "\(path).\(key) is \(seconds), so a failover can take \(seconds / 60) minutes",
                hint: "set fewer seconds")
        }
        if view["pause"].bool == true {
            warn(
                view["pause"].mark, "\(path).pause turns automatic failover off",
                hint: "set it to false when the maintenance is over")
        }
        let image = desired.postgres.image
        if view["failsafe_mode"].bool == true, image.isSpilo(before: [4, 1]) {
            warn(
                view["failsafe_mode"].mark,
                "\(path).failsafe_mode is unreliable with the Patroni of \(image), which can demote the leader when etcd fails",
                hint: "use Spilo 4.1 or later")
        }
        tagsOfAllMembers("nofailover", "failover_priority", prevent: "be promoted")
        if Rules.synchronousStandbys(desired.postgres.configuration) > 0 {
            tagsOfAllMembers("nosync", "sync_priority", prevent: "become a synchronous standby")
        }
    }

    /// Warns when `postgres.tags` excludes every member, by the flag or by its priority, and no member overrides that.
    private mutating func tagsOfAllMembers(_ flag: String, _ priority: String, prevent duty: String)
    {
        let tags = root["postgres"]["tags"]
        let key = tags[flag].isPresent ? flag : priority
        let excludes = key == flag ? tags[flag].bool == true : (tags[priority].int ?? 1) <= 0
        let isOverridden = root["postgres"]["members"].entries.contains {
            $0.view["tags"][flag].isPresent || $0.view["tags"][priority].isPresent
        }
        guard excludes, !isOverridden else { return }
        warn(
            tags[key].keyMark,
            "postgres.tags.\(key) prevents every failover, because no member can \(duty)",
            hint: "set the tag only for individual members, under postgres.members")
    }
}
