import LibYAML

extension Checks {
    /// Patroni's own rules for its dynamic configuration, and what has no effect there.
    mutating func dynamicConfiguration() {
        let view = root["postgres"]["configuration"]
        let path = "postgres.configuration"
        timing(view, path)
        timesThatOverruleRecovery(view, path)
        numbers(view, path)
        failoverSettings()
        delayOfReplicas(view, path)
        let synchronous = root["postgres"]["synchronous"]
        for key in Set(Builder.synchronous(synchronous).keys).union(["synchronous_mode"])
        where synchronous.isPresent && view[key].isPresent {
            error(
                view[key].keyMark, "\(path).\(key) is also set by postgres.synchronous",
                expected: "only one of the two")
        }
        refuse(
            view["postgresql"]["pg_hba"],
            "\(path).postgresql.pg_hba has no effect: Spilo sets it in each member's local configuration, which takes precedence",
            hint: "move it to postgres.spiloConfiguration.postgresql.pg_hba")
        if !view["standby_cluster"].isNull {
            refuse(
                view["standby_cluster"],
                "\(path).standby_cluster is not supported: the members would not replicate from the source",
                hint:
                    "declare both clusters under sites (docs/setup/sites.md)"
            )
        }
    }

    private mutating func delayOfReplicas(_ view: View, _ path: String) {
        let delay = view["postgresql"]["recovery_conf"]["recovery_min_apply_delay"]
        guard let text = delay.json?.plainText, !delay.isNull,
            text.contains(where: { $0.isNumber && $0 != "0" })
        else { return }
        warn(
            delay.keyMark,
            "\(path).postgresql.recovery_conf.recovery_min_apply_delay delays every replica",
            hint:
                "a failover would first have to replay the delayed WAL, and every apply would wait"
                + " for the replicas to catch up")
    }

    private mutating func refuse(_ view: View, _ found: String, hint: String) {
        if view.isPresent { error(view.keyMark, found, hint: hint) }
    }

    /// Patroni takes whole numbers, and its own value in place of another.
    private mutating func numbers(_ view: View, _ path: String) {
        for (key, standard) in PatroniSettings.standard.object ?? [:]
        where standard.integer != nil && view[key].isPresent && !view[key].isNull {
            let (value, name) = (view[key], "\(path).\(key)")
            switch (PatroniSettings.least[key], value.int) {
            case (let least?, let number?) where number < least:
                error(
                    value.mark, "\(name) is \(number)", expected: "at least \(least)",
                    hint: "Patroni would ignore this value and use its own")
            case (_?, nil):
                error(
                    value.mark, "\(name) is \(value.shown)", expected: "a whole number of seconds")
            case (nil, nil) where value.number == nil && value.text.map { Int($0) == nil } == true:
                warn(
                    value.mark, "\(name) is \(value.shown), but Patroni expects an integer",
                    hint: "Patroni would ignore this value and use its own")
            default: break
            }
        }
    }

    /// loop_wait + 2 × retry_timeout ≤ ttl. For what is not declared stand the times of `rollout.recovery`, or
    /// Patroni's defaults.
    private mutating func timing(_ view: View, _ path: String) {
        let recovery = desired.rollout.recovery
        func seconds(_ key: String) -> Int? {
            let standard = PatroniSettings.standard[key]?.integer.map { Int($0) }
            guard view[key].isPresent else { return recovery?.settings[key] ?? standard }
            // Only beside a recovery: manifests that worked go on working.
            return recovery != nil && view[key].isNull ? standard : view[key].int
        }
        guard let ttl = seconds("ttl"), let wait = seconds("loop_wait"),
            let retry = seconds("retry_timeout"),
            [ttl, wait, retry].allSatisfy({ (0...1_000_000).contains($0) }),
            let place = ["ttl", "retry_timeout", "loop_wait"].first(where: { view[$0].isPresent })
        else { return }
        if wait + 2 * retry > ttl {
            error(
                view[place].mark,
                "\(path) has ttl \(ttl), loop_wait \(wait) and retry_timeout \(retry)",
                expected: "loop_wait + 2 × retry_timeout to be at most ttl",
                hint: "set ttl: \(max(wait, retry) + 2 * retry)")
        } else if 3 * retry > ttl {
            // Patroni's demotion of a leader that is cut off takes up to 2.7 times retry_timeout.
            warn(
                view[place].mark,
                "\(path) has ttl \(ttl), which is less than three times retry_timeout \(retry),"
                    + " so the leader lock can expire before Patroni has demoted a leader that is cut off",
                hint: "set ttl: \(3 * retry), or retry_timeout: \(ttl / 3)")
        }
    }

    /// Times that win over those of `rollout.recovery`, and do not fit it.
    private mutating func timesThatOverruleRecovery(_ view: View, _ path: String) {
        guard let recovery = desired.rollout.recovery else { return }
        for (key, seconds) in recovery.settings where view[key].isPresent {
            let value = view[key].isNull ? "null" : view[key].int.map { "\($0)" }
            guard let value, value != "\(seconds)" else { continue }
            warn(
                view[key].keyMark,
                "\(path).\(key) is \(value) and overrides rollout.failover, which sets it to \(seconds)",
                hint: "remove this key to use the timing of the \(recovery.rawValue) preset")
        }
    }

    /// Local configuration says nothing that is said elsewhere or acts only once.
    mutating func localConfiguration() {
        let view = root["postgres"]["spiloConfiguration"]
        refuse(
            view["bootstrap"]["dcs"],
            "postgres.spiloConfiguration.bootstrap.dcs has an effect only when a cluster is created",
            hint: "move it to postgres.configuration")
        let image = desired.postgres.image
        if view["bootstrap"]["users"].isPresent, image.isPlainSpilo,
            image.tag?.isVersion(since: [4]) == true
        {
            warn(
                view["bootstrap"]["users"].keyMark,
                "postgres.spiloConfiguration.bootstrap.users has no effect since Patroni 4",
                hint: "declare the roles under postgres.roles, or create them with SQL")
        }
        if !view["restapi"]["certfile"].isNull {
            refuse(
                view["restapi"]["certfile"],
                "postgres.spiloConfiguration.restapi.certfile cannot be declared",
                hint: Self.plainPatroni)
        }
        refuse(
            view["tags"], "postgres.spiloConfiguration.tags cannot be declared",
            hint: "move the tags to postgres.tags")
        delayOfReplicas(view, "postgres.spiloConfiguration")
        let watchdog = view["watchdog"]
        if watchdog["mode"].text?.lowercased().hasPrefix("require") == true,
            watchdog["driver"].text != "testing"
        {
            warn(
                watchdog["mode"].mark,
                "postgres.spiloConfiguration.watchdog.mode is required, but the containers have no"
                    + " watchdog device, so Patroni would promote no member",
                hint: "remove the watchdog block, and set postgres.fence: true")
        }
        accessRules()
    }

    mutating func tags() {
        let everywhere = root["postgres"]["tags"]
        let places =
            [("postgres.tags", everywhere)]
            + root["postgres"]["members"].entries.map {
                ("postgres.members.\($0.key).tags", $0.view["tags"])
            }
        for (path, view) in places {
            for flag in ["nofailover", "nosync"] {
                guard let text = view[flag].json?.string, !text.isEmpty, SpiloSwitches.saysNo(text)
                else { continue }
                warn(
                    view[flag].mark, "\(path).\(flag) is a string, which Patroni treats as true",
                    hint: "write false without quotes")
            }
            let own = [view["failover_priority"], view["nofailover"]].first(where: \.isPresent)
            let isTwice = ["nofailover", "failover_priority"].allSatisfy {
                view[$0].isPresent || everywhere[$0].isPresent
            }
            guard let own, isTwice else { continue }
            error(
                own.keyMark,
                "\(path) has both nofailover and failover_priority", expected: "only one of them",
                hint: "failover_priority: 0 means the same as nofailover: true")
        }
    }
}
