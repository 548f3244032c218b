/// New passwords of the database's own users. Spilo gives them to the database only when that is made: a member
/// with another one could not even connect to its leader.
struct PasswordStage: Stage {
    let draft: Draft
    private var postgres: Postgres { situation.desired.postgres }

    func plan() {
        let changes = changes
        let given = given
        guard situation.health.leader != nil else {
            return refuseWithoutLeader(changes, given)
        }
        // By what runs, and by the record of a change that was cut off.
        let rotated = ChangePasswords.User.allCases.filter { user in
            given[user] == false || changes.keys.contains { $0.user == user }
        }
        let altered = ChangePasswords.User.allCases.filter {
            situation.unknownNodes.isEmpty && !situation.topology.isStandbySite
                && situation.hasOtherPassword($0.name(in: postgres))
        }
        let users = ChangePasswords.User.allCases.filter((rotated + altered).contains)
        guard !users.isEmpty else { return }
        // The database has them: what is left takes nothing from anybody.
        let isFinishing = altered.isEmpty && users.allSatisfy { given[$0] == true }
        EscapedPasswords(draft).refuse(altered)
        if !isFinishing, !rotated.isEmpty {
            guard situation.accepted.contains(.passwords) else { return refuse(changes) }
            EscapedPasswords(draft).refuse(users)
            let members = Set(changes.values.joined()).sorted()
            let names = members.isEmpty ? [MemberName(situation.desired.name.rawValue)] : members
            guard RolloutStage(draft).isEverythingSeen(names) else { return }
        }
        let reloads = draft.steps.filter {
            if case .container(.reload, _, .postgres) = $0.action { true } else { false }
        }
        // Members that are made anew by this plan have the new ones.
        draft.add(
            "passwords", .task(ChangePasswords(users: users)),
            because: isFinishing
                ? [.topology("the previous password change did not finish")]
                : users.map {
                    .topology(
                        "the secret \($0.secret(of: postgres)) differs from the cluster's"
                            + " current password")
                },
            in: .preparation, after: draft.prepared + draft.etcd + reloads.map(\.id),
            done: .commandSucceeded, limit: .seconds(300),
            disruption: !isFinishing && cutsOffServices(rotated) ? .writePause : .none,
            hazards: isFinishing ? [] : [.passwords])
    }

    /// Services that log in as `postgres` get the new one last.
    private func cutsOffServices(_ users: [ChangePasswords.User]) -> Bool {
        users.contains(.superuser)
            && situation.desired.services.contains {
                $0.environment.secretNames.contains(postgres.superuserSecret)
            }
    }

    /// Whose password the database has as the manifest, by what most records of the last change say. Nothing is
    /// there of whom no record tells.
    private var given: [ChangePasswords.User: Bool] {
        guard let wanted = try? ChangePasswords.passwords(situation.blueprint) else { return [:] }
        var votes: [ChangePasswords.User: Int] = [:]
        for node in situation.desired.nodes {
            let record = GivenPasswords.note.content(on: situation.node(node.name))
            for (user, password) in wanted {
                guard let known = record?.passwords[user.key] else { continue }
                votes[user, default: 0] += known == password.reveal() ? 1 : -1
            }
        }
        return votes.mapValues { $0 > 0 }
    }

    private struct Change: Hashable {
        var user: ChangePasswords.User
        /// Nobody ever gave the container one.
        var isMissing: Bool
    }

    /// By the members that run with another one.
    private var changes: [Change: [MemberName]] {
        var found: [Change: [MemberName]] = [:]
        for (address, standing) in situation.containers.sorted(by: { $0.key < $1.key }) {
            guard case .present(_, let changes) = standing,
                case .postgres(let member) = situation.blueprint.spec(address)?.role
            else { continue }
            for user in ChangePasswords.User.allCases {
                let field = ContainerField.environment(user.variable)
                guard let change = changes.first(where: { $0.field == field }) else { continue }
                found[Change(user: user, isMissing: change.old == .absent), default: []]
                    .append(member)
            }
        }
        return found
    }

    private func refuse(_ changes: [Change: [MemberName]]) {
        let way =
            "To change the database's passwords to those in the manifest's secrets, apply with"
            + " --accept passwords. Logins with the old passwords will then fail."
        guard !changes.isEmpty else {
            return draft.block(
                code: .passwordChangeInterrupted,
                situation.desired.name,
                seen:
                    "a password change was interrupted, and the manifest's secrets have changed again since",
                expected: "secrets that match the database's current passwords", remedy: way)
        }
        // A reader would take it for the cure.
        let members = Set(changes.values.joined())
        draft.leaveOut(writing: Set(members.map { EnvironmentFile.path($0.service) }))
        let sorted = changes.sorted { $0.key.user.variable < $1.key.user.variable }
        for (change, members) in sorted {
            let variable = change.user.variable
            draft.block(
                code: .passwordMismatch,
                members.map(\.rawValue).joined(separator: ", "),
                seen: change.isMissing
                    ? "\(variable) is not set, so the password may be Spilo's publicly documented default"
                    : "\(variable) differs from the manifest's secret named \(change.user.secret(of: postgres))",
                expected: "a secret that matches the cluster's current password",
                remedy: (change.isMissing
                    ? "" : "If this is a mistake, restore the secret's old value. ") + way)
        }
    }

    /// Members would start with passwords that the database does not have, and nobody is there to change them.
    private func refuseWithoutLeader(
        _ changes: [Change: [MemberName]], _ given: [ChangePasswords.User: Bool]
    ) {
        // A first start that failed has no database yet.
        let hasDatabase = situation.desired.nodes.contains {
            situation.node($0.name)?.files[PreparedDatabase.note.path] != nil
        }
        guard hasDatabase, !situation.isFirstStart else { return }
        var members = changes.filter { given[$0.key.user] != true }.values.joined().map { $0 }
        members += situation.topology.members.filter { hadOthers($0, given) }.map(\.name)
        guard !members.isEmpty else { return }
        draft.leaveOut(writing: Set(members.map { EnvironmentFile.path($0.service) }))
        draft.block(
            code: .passwordMismatchNoLeader,
            Set(members).sorted().map(\.rawValue).joined(separator: ", "),
            seen:
                "the manifest's secrets differ from the database's passwords, and there is no leader",
            expected: "secrets that match the database's current passwords",
            remedy: "Set the secrets back to the current passwords, and apply. Change the passwords"
                + " once the cluster has a leader.")
    }

    /// Its container is gone, and its env file has another password.
    private func hadOthers(
        _ member: PlacedMember, _ given: [ChangePasswords.User: Bool]
    ) -> Bool {
        guard case .absent = situation.standing(member.address),
            let wanted = try? ChangePasswords.passwords(situation.blueprint),
            case .plain(let file)? = situation.node(member.node)?
                .files[EnvironmentFile.path(member.name.service)]?.content
        else { return false }
        return wanted.contains { user, password in
            if let isGiven = given[user] { return !isGiven }
            let name = "\(user.variable)="
            let line = name + EnvironmentFile.quote(password.reveal())
            return file.reveal().holds(name) && !file.reveal().holds(line)
        }
    }
}
