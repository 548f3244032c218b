/// Gives the users of Patroni the passwords that the manifest has now: in the database, and then in every Patroni
/// that runs. So each member finds back to its leader until its own container is made anew with them.
struct ChangePasswords: Action.Task {
    /// By Spilo's variables, which name them.
    enum User: CaseIterable {
        case superuser, replication

        var variable: String {
            self == .superuser
                ? Spilo.variables.superuserPassword : Spilo.variables.replicationPassword
        }

        /// In the notes on servers, whatever the role is called.
        var key: String { name(in: .standard) }

        func name(in postgres: Postgres) -> String {
            switch self {
            case .superuser: "postgres"
            case .replication: postgres.replicationUser
            }
        }

        func secret(of postgres: Postgres) -> SecretName {
            switch self {
            case .superuser: postgres.superuserSecret
            case .replication: postgres.replicationSecret
            }
        }
    }

    var users: [User]

    var json: JSONValue {
        .term(
            "database", verb: "change_passwords",
            ["users": .array(users.map { .string($0.key) })])
    }

    func traits(in topology: Topology) -> Traits {
        let names = users.map { $0.name(in: topology.desired.postgres) }.joined(separator: " and ")
        return Traits(
            reads: topology.everywhere.union([.patroni]),
            words: Words(.change, "passwords", "change for \(names)"))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        try effectsOnMembers(facts) + CopyLogins.refresh(facts)
    }

    /// Whoever is connected stays so: no guard has to hold but that one member leads.
    private func effectsOnMembers(_ facts: Facts) throws -> [Effect] {
        let leader = try facts.seen(try facts.leader())
        let passwords = try Self.passwords(facts.blueprint)
        // Nobody may be there to confirm it: whoever replicates has the old one.
        var sql = DatabaseText.settings + "SET synchronous_commit = local;\n"
        var logins: [String: JSONValue] = [:]
        for user in users {
            guard let password = passwords[user]?.reveal() else { continue }
            sql += Verifier.statement(
                Secret(password), for: user.name(in: facts.topology.desired.postgres),
                in: facts.topology.desired.identity)
            logins["\(user)"] = .object(["password": .string(password)])
        }
        let told = JSONValue.object(["logins": .object(logins)]).canonicalText
        // Also those that leave: they follow the next leader until then.
        let running = facts.observed.members.filter { $0.value.value != nil }.keys.sorted()
        let record = try Self.record(facts.blueprint)
        // The leader's server first: a moment later nothing else tells of the change.
        let homes = Set(facts.topology.members.map(\.node)).subtracting([leader.node]).sorted()
        let change = Effect.command(
            try .psql(
                ResolvedText(sensitive: Secret(sql)), summary: "change passwords",
                in: leader.container.id), on: leader.node)
        // A standby site replays the primary site's change.
        return try (facts.topology.isStandbySite ? [] : [change])
            + ([leader.node] + homes).map {
                .command(try .writeFiles([record], in: facts.project), on: $0)
            }
            + running.map { member in
                let place = try facts.seen(member)
                return .command(
                    try .reloadSettings(
                        of: member.service, in: place.container.id,
                        as: ResolvedText(sensitive: Secret(told))), on: place.node)
            }
    }

    static func record(_ blueprint: Blueprint) throws(MissingFact) -> FileSpec {
        let passwords = try passwords(blueprint).map { ($0.key.key, $0.value.reveal()) }
        return GivenPasswords.note.file(
            GivenPasswords(passwords: Dictionary(uniqueKeysWithValues: passwords)))
    }

    static func passwords(_ blueprint: Blueprint) throws(MissingFact) -> [User: Secret] {
        let spec = blueprint.topology.members.first.flatMap { blueprint.spec($0.address) }
        var found: [User: Secret] = [:]
        for user in User.allCases {
            guard case .known(let text)? = spec?.environment[user.variable] else {
                throw MissingFact("the password of \(user.key) is not available without secrets")
            }
            found[user] = Secret(text.reveal())
        }
        return found
    }
}

/// What the database was last given, beside the env files of members: should an apply be cut off, and the
/// secret get its old value back, no container tells of it.
struct GivenPasswords: Codable, Equatable {
    static let note = ServerNote<GivenPasswords>("env/passwords.json")

    var about: String? = "\(FileSpec.signature): the passwords that the database has"
    var passwords: [String: String]
}
