/// The one check of an image before any member gets it: its user, WAL-G, collation and PostgreSQL versions, and the
/// libraries and extensions that the databases use.
struct CheckImage: Action.Task, PreflightCheck {
    var image: Collation.Order
    /// Where the check runs.
    var node: NodeName
    /// The member whose needs the image has to meet; `nil` if that member runs this image, or there is no data yet.
    var member: MemberName?
    /// Whether that member leads. Otherwise its server may be down, and only its collation is compared.
    var isLeader = true
    var comparesCollation = true
    /// The major version to which the data will be upgraded.
    var upgrade: Int?

    private var summary: String {
        "check the image \(image)" + (upgrade.map { " for PostgreSQL \($0)" } ?? "")
    }

    var json: JSONValue {
        var fields: [String: JSONValue] = ["image": .string("\(image)")]
        fields["member"] = member.map { .string($0.rawValue) }
        fields["to"] = upgrade.map { .int(Int64($0)) }
        return .term("database", verb: "check_image", node: node, fields)
    }

    func traits(in topology: Topology) -> Traits {
        Traits(
            reads: member == nil ? [] : topology.everywhere,
            words: Words(preparing: node, summary))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let needs = try member.map {
            try Self.needs(of: facts.seen($0).container, hasDatabases: isLeader)
        }
        let script =
            "needs=$(\(needs ?? ":"))\nprintf '%s\\n' \"$needs\" | \(try check(for: facts.topology.desired))\n"
        return [.command(summary, script, limit: Action.pullLimit, on: node)]
    }

    /// A shell command that prints what a member needs. Without a running server, that is only its collation.
    static func needs(of container: ObservedContainer, hasDatabases: Bool) throws(UnquotableText)
        -> String
    {
        guard !hasDatabases else {
            return try exec("needs", in: container.id)
        }
        // The container's image name may belong to another image by now.
        var own = Collation.Order(container)
        own.image = container.imageID
        return try run(program("collation"), in: own) + " < /dev/null"
    }

    /// A shell command that reads the needs from its standard input.
    func check(for desired: Desired) throws(UnquotableText) -> String {
        let parameters = ServerProgram.assignments([
            "image": image, "member": member?.rawValue ?? "",
            "user": desired.hasPrivateFiles ? "\(Spilo.owner.user)" : "",
            "walg": desired.components[Backups.self] == nil ? "" : "yes",
            "sorting": comparesCollation ? "yes" : "",
            "preloaded": desired.postgres.spiloConfiguration["postgresql"]?["parameters"]?[
                "shared_preload_libraries"]?.string ?? "",
            "upgrade": upgrade.map(String.init) ?? "",
        ])
        return try Self.run(parameters + Self.program("check"), in: image)
    }

    fileprivate static func exec(_ action: String, in container: String) throws(UnquotableText)
        -> String
    {
        "docker exec \(try ShellWord.quote(container)) sh -c \(ShellWord.quoted(program(action)))"
    }

    private static func run(_ program: String, in image: Collation.Order) throws(UnquotableText)
        -> String
    {
        "docker run -i --rm --network none --entrypoint sh -e USE_OLD_LOCALES=\(image.isOld)"
            + " \(try ShellWord.quote(image.image)) -c \(ShellWord.quoted(Spilo.unpacking + program))"
    }

    private static let source = ServerProgram(PackageResources.check_image_sh)

    private static func program(_ action: String) -> String {
        source.text(with: [
            "action": action, "programs": Spilo.paths.programs, "shared": Spilo.paths.sharedFiles,
            "updated": Spilo.updatedExtensions.joined(separator: " "),
        ])
    }
}

/// Fails unless every database answers on a replica that has the new image. Streaming alone loads no extension.
struct CheckDatabases: Action.Task, PreflightCheck {
    var member: MemberName

    private var summary: String { "query every database of \(member)" }

    var json: JSONValue { .term("database", verb: "check_databases", member: member) }

    func traits(in topology: Topology) -> Traits {
        Traits(nil, member.service, on: topology.member(member)?.node, summary)
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        let script =
            try CheckImage.exec("query", in: place.container.id)
            + " || { echo 'the leader still has the old image, so you can revert postgres.image' >&2; exit 74; }\n"
        return [.command(summary, script, limit: Action.pullLimit, on: place.node)]
    }
}

extension Desired {
    /// Whether members have files that only the image's user postgres may read.
    var hasPrivateFiles: Bool { tls != nil || components[Backups.self] != nil }
}

extension Draft {
    /// Under `userns-remap`, no container has the user ID that owns the private files.
    func refuseRemappedUsers(on node: NodeName, _ shown: ObservedNode) {
        guard shown.remapsUsers == true, situation.desired.hasPrivateFiles,
            situation.desired.connectedNodes.contains(node)
        else { return }
        block(
            code: .dockerUserNamespace, node,
            seen: "docker runs with userns-remap, so containers could not read their private files",
            expected: "a docker without userns-remap for tls and backups",
            remedy: "Use another server, or a docker without that setting.")
    }

    /// Adds the check of an image once, however many steps wait for it.
    func checkImage(
        _ image: Collation.Order, for member: MemberName?, on node: NodeName, upgrade: Int? = nil
    ) -> StepID {
        let task = CheckImage(
            image: image, node: member.flatMap { situation.live[$0]?.node } ?? node, member: member,
            isLeader: member == situation.health.leader,
            comparesCollation: !situation.accepted.contains(.collation), upgrade: upgrade)
        return check(
            "check-image:\(image)", task, because: "the image must be able to run this cluster",
            after: prepared)
    }

    /// The check that has to pass before an action gives a member an image that is new to the cluster, or that has
    /// not yet read the members' private files.
    func checkImage(before action: Action, _ comparison: Collation.Comparison?) -> StepID? {
        if let comparison, let node = situation.live[comparison.member]?.node {
            return checkImage(comparison.other, for: comparison.member, on: node)
        }
        guard case .container(let verb, let address, .postgres) = action,
            [.create, .recreate].contains(verb),
            situation.desired.hasPrivateFiles, let spec = situation.blueprint.spec(address)
        else { return nil }
        let leader = situation.health.leader.flatMap { situation.container(of: $0) }
        guard let leader, Collation.Order(leader) == Collation.Order(spec) else {
            return checkImage(
                Collation.Order(spec), for: leader == nil ? nil : situation.health.leader,
                on: address.node)
        }
        return leader.hasCertificates || Backups.hasProgram(leader)
            ? nil : checkImage(Collation.Order(spec), for: nil, on: address.node)
    }

    /// Adds the query of the first replica that has the leader's new image, also if an earlier apply has updated it.
    func checkUpdatedReplica() {
        func image(of member: PlacedMember) -> ImageReference? {
            situation.blueprint.spec(member.address)?.image
        }
        guard let leader = leader.flatMap(topology.member), changesImage(of: leader.name),
            !steps.contains(where: { $0.id == "check-databases" })
        else { return }
        let recreated = recreated
        let updated = topology.members.first {
            situation.health.isHealthy($0.name) && image(of: $0) == image(of: leader)
                && (recreated.contains($0.name) || !changesImage(of: $0.name))
        }
        guard let updated else { return }
        add(
            "check-databases", .task(CheckDatabases(member: updated.name)),
            because: [
                .topology("the rollout continues only if the new image serves every database")
            ], in: .members,
            done: .commandSucceeded, limit: Action.pullLimit)
    }
}
