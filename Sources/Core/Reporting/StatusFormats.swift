extension ClusterStatus {
    /// Fields are only added.
    package func json(
        with servers: [NodeName: Reading<ServerUse>] = [:], _ workload: WorkloadReport? = nil
    ) -> JSONValue {
        let votes = JSONValue.object([
            "votes": .int(Int64(etcd.all)), "healthy": .int(Int64(etcd.healthy)),
        ])
        let age = postgres.map { age in
            JSONValue.fields([
                "version": .string(age.version), "gets_fixes": .bool(!age.isOver),
                "image_made_at": age.made.map { .string(Moments.text(of: $0)) },
            ])
        }
        var fields: [String: JSONValue?] = [
            "cluster": .string(plan.cluster.rawValue), "health": .string(plan.health.rawValue),
            "leader": leader.map { .string($0.rawValue) },
            "leads_since_seconds": timeAsLeader.map { .int($0.components.seconds) },
            "problems": .strings(plan.alarms.map(\.text.safeForTerminal)),
            "steps_to_declared": knownStepsToDeclared.map(JSONValue.int),
            "members": .array(members.map(\.json)),
        ]
        let uses = servers.map { node, use -> (String, JSONValue) in
            let own = use.value?.fields.merging(workload?.fields(on: node) ?? [:]) { $1 }
            return (node.rawValue, own.map(JSONValue.fields) ?? .null)
        }
        fields["servers"] = uses.isEmpty ? nil : .object(Dictionary(uniqueKeysWithValues: uses))
        fields["workload"] = workload?.json
        fields["round_trips"] = observed.roundTrips?.json
        fields["verdict"] = .string(verdict.word)
        fields["concerns"] = .array(verdict.causes.map(\.json))
        fields["etcd"] = etcd.all == 0 ? nil : votes
        fields["postgres"] = age
        fields["backups"] = backups?.json
        fields["failover_test"] = observed.lastFailoverTest?.json
        fields["copies"] = look.copies.isEmpty ? nil : .array(look.copies.map(\.json))
        fields["next"] = next.first.map { .string($0) }
        fields["next_steps"] = next.isEmpty ? nil : .strings(next)
        return .fields(fields)
    }
}

extension ClusterStatus.Member {
    fileprivate var json: JSONValue {
        .fields([
            "name": .string(name.rawValue), "node": .string(node.rawValue), "role": .string(role),
            "state": .string(state), "lag_bytes": lag.map { .int($0.bytes) },
            "timeline": timeline.map { .int(Int64($0)) }, "image": .string(image),
            "is_sound": .bool(isSound),
            "is_declared": isDeclared ? nil : .bool(false), "remark": remark.map { .string($0) },
        ])
    }
}
