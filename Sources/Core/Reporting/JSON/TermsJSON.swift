// Actions, guards and conditions: an object with a `type` and the names that it is about. An action also
// has a `verb`.

extension Action {
    var json: JSONValue {
        switch self {
        case .files(let verb, let paths, let node):
            .term(
                "files", verb: verb.rawValue, node: node,
                ["paths": paths.isEmpty ? nil : .strings(paths)])
        case .pull(let image, let node):
            .term("image", verb: "pull", node: node, ["image": .string(image.text)])
        case .container(let verb, let address, let role): verb.json(address, role)
        case .etcd(let verb, let name): .term("etcd", verb: verb.rawValue, etcd: name)
        case .patroni(let verb): verb.json
        case .task(let any): any.task.json
        }
    }
}

extension Action.ContainerVerb {
    fileprivate func json(_ address: ContainerAddress, _ role: ContainerRole) -> JSONValue {
        var more: [String: JSONValue?] = ["role": .string(role.key)]
        if case .remove(let id, let volume) = self {
            more["container_id"] = id.map { .string($0) }
            more["deletes_volume"] = volume.map { .string($0) }
        }
        if case .reload(let formerPlaces) = self { more["elsewhere"] = formerPlaces.json }
        return .term("container", verb: key, container: address, more)
    }

    private var key: String {
        switch self {
        case .create: "create"
        case .recreate: "recreate"
        case .start: "start"
        case .stop: "stop"
        case .restart: "restart"
        case .reload: "reload"
        case .limit: "limit"
        case .remove: "remove"
        }
    }
}

extension ContainerRole {
    fileprivate var key: String {
        switch self {
        case .etcd: "etcd"
        case .postgres: "postgres"
        case .component: "component"
        case .service: "service"
        }
    }
}

extension Action.PatroniVerb {
    fileprivate var json: JSONValue {
        switch self {
        case .switchover(let from, let to):
            .term(
                "patroni", verb: "switchover",
                ["from": .string(from.rawValue), "to": .string(to.rawValue)])
        case .restart(let name): .term("patroni", verb: "restart", member: name)
        case .restartNow(let name): .term("patroni", verb: "restart_now", member: name)
        case .reinitialize(let name): .term("patroni", verb: "reinitialize", member: name)
        case .configure(let patch): .term("patroni", verb: "configure", ["configuration": patch])
        }
    }
}

extension Guard {
    var json: JSONValue {
        switch self {
        case .clusterSettled: .term("cluster_settled")
        case .settledOrDown: .term("settled_or_down")
        case .notLeading(let name): .term("not_leading", member: name)
        case .othersStreaming(let name, let lag): .term("others_streaming", member: name, lag: lag)
        case .othersElsewhereStreaming(let node, let lag):
            .term("others_elsewhere_streaming", node: node, lag: lag)
        case .switchoverPossible(let from, let to, let lag, let isOptional, let alternatives):
            .term(
                "switchover_possible", lag: lag,
                [
                    "from": .string(from.rawValue), "to": .string(to.rawValue),
                    "is_optional": isOptional ? .bool(true) : nil,
                    "alternatives": alternatives.isEmpty
                        ? nil : .strings(alternatives.map(\.rawValue)),
                ])
        case .etcdHealthy(let besides):
            .term("etcd_healthy", ["besides": .strings(besides.map(\.rawValue))])
        case .etcdForgot(let name): .term("etcd_forgot", etcd: name)
        case .etcdLosesNothing(let name): .term("etcd_loses_nothing", etcd: name)
        case .nothingBootstrapped: .term("nothing_bootstrapped")
        case .outOfTouch(let name): .term("out_of_touch", member: name)
        case .leaderReplaceable(let name, _): .term("leader_replaceable", member: name)
        case .restartPending(let name): .term("restart_pending", member: name)
        case .stillBroken(let name): .term("still_broken", member: name)
        case .brokenOrOthersStreaming(let name, let lag):
            .term("broken_or_others_streaming", member: name, lag: lag)
        case .canBeSpared(let name, let lag): .term("can_be_spared", member: name, lag: lag)
        case .containerIs(let address, let id):
            .term("container_is", container: address, ["container_id": .string(id)])
        case .nothingUnderWay(let address): .term("nothing_under_way", container: address)
        case .containerDown(let address): .term("container_down", container: address)
        case .containerMissing(let address): .term("container_missing", container: address)
        case .healthyCopy(let name): .term("healthy_copy", member: name)
        case .canCopyLeader(let name): .term("can_copy_leader", member: name)
        case .keepsData(let address, _, _): .term("keeps_data", container: address)
        case .losesOnly(let name, let known):
            .term("loses_only", member: name, ["known": .strings(known)])
        case .keepsNewestData(let name, _, _): .term("keeps_newest_data", member: name)
        }
    }
}

extension Condition {
    var json: JSONValue {
        switch self {
        case .commandSucceeded: .term("command_succeeded")
        case .imagePresent(let node, let image):
            .term("image_present", node: node, ["image": .string(image.text)])
        case .containerHealthy(let address): .term("container_healthy", container: address)
        case .containerStopped(let address): .term("container_stopped", container: address)
        case .containerAbsent(let address, let id):
            .term("container_absent", container: address, ["container_id": .string(id)])
        case .etcdMemberHealthy(let name, let isLearner):
            .term("etcd_member_healthy", etcd: name, ["is_learner": .bool(isLearner)])
        case .etcdMemberAbsent(let name): .term("etcd_member_absent", etcd: name)
        case .leads(let name): .term("leads", member: name)
        case .leadsFirst(let name): .term("leads_first", member: name)
        case .memberServes(let name): .term("member_serves", member: name)
        case .someoneLeads: .term("someone_leads")
        case .followsOtherSite: .term("follows_other_site")
        case .leaderReplaced(let name): .term("leader_replaced", member: name)
        case .leaderRuns(let version): .term("leader_runs", ["version": .int(Int64(version))])
        case .streaming(let name, let lag): .term("streaming", member: name, lag: lag)
        case .memberHealthy(let name, let lag): .term("member_healthy", member: name, lag: lag)
        case .noPendingRestart(let name, let lag):
            .term("no_pending_restart", member: name, lag: lag)
        case .restarted(let name, let since, let lag):
            .term("restarted", member: name, lag: lag, ["since": .string(since)])
        case .configurationHolds(let patch): .term("configuration_holds", ["configuration": patch])
        case .memberForgotten(let name): .term("member_forgotten", member: name)
        case .componentWorks(let address, let formerPlaces):
            .term("component_works", container: address, ["elsewhere": formerPlaces.json])
        }
    }
}

extension [ListedMember] {
    /// `{"postgres-1": {"host": "10.0.0.11", "postgres": 5432, "patroni": 8008}}`
    fileprivate var json: JSONValue? {
        guard !isEmpty else { return nil }
        return .object(
            reduce(into: [:]) { places, member in
                places[member.name.rawValue] = .object([
                    "host": .string(member.host), "postgres": .int(Int64(member.ports.postgres)),
                    "patroni": .int(Int64(member.ports.patroni)),
                ])
            })
    }
}

extension JSONValue {
    static func term(
        _ type: String, object: String? = nil, text: String? = nil, verb: String? = nil,
        member: MemberName? = nil, etcd: EtcdName? = nil, node: NodeName? = nil,
        container: ContainerAddress? = nil, lag: ByteCount? = nil,
        _ more: [String: JSONValue?] = [:]
    ) -> JSONValue {
        var fields = more
        fields["type"] = .string(type)
        if let object { fields["object"] = .string(object) }
        if let text { fields["text"] = .string(text) }
        if let verb { fields["verb"] = .string(verb) }
        if let member { fields["member"] = .string(member.rawValue) }
        if let etcd { fields["etcd_member"] = .string(etcd.rawValue) }
        if let node = node ?? container?.node { fields["node"] = .string(node.rawValue) }
        if let lag { fields["max_lag_bytes"] = .int(lag.bytes) }
        if let container { fields["service"] = .string(container.service.rawValue) }
        return .fields(fields)
    }
    var type: String { text("type") }

    // Of a file that another version may have written: what it lacks is empty.

    func text(_ key: String) -> String { self[key]?.string ?? "" }
    func texts(_ key: String) -> [String] { items(key).compactMap(\.string) }
    func items(_ key: String) -> [JSONValue] { self[key]?.array ?? [] }
}
