/// Whether a member can copy the leader, tried from inside its container with the login that the copy
/// will use. Whatever has a replica's data replaced rests on this.
package struct LeaderAccess: Equatable, Sendable, Codable {
    /// Whom its Patroni takes for the leader: it would copy that one.
    package var leader: MemberName
    /// Connections that it got side by side. A copy takes two: for the data, and for the log meanwhile.
    package var connections = 0
    /// Why it got no more.
    package var complaint: String?
}

// MARK: - Asked and answered

extension LeaderAccess {
    /// Opens two connections for replication, and ends them. It changes nothing.
    /// - Parameter view: of the member's own Patroni, which tells where the leader is; `nil` if it does not.
    static func question(
        of member: MemberName, in container: String, on node: NodeName, _ view: ClusterView?
    ) -> Question<LeaderAccess>? {
        guard let leader = view?.members.first(where: \.role.leads), leader.name != member,
            let host = leader.host, let port = leader.port
        else { return nil }
        return Question(
            on: node, within: .seconds(20), read: { try LeaderAccess($0, from: leader.name) }
        ) {
            """
            exec docker exec -e PGAPPNAME=matriarch \(try ShellWord.quote(container)) \
            python3 -I -c \(ShellWord.quoted(inside)) \
            \(try ShellWord.quote(host)) \(port)

            """
        }
    }

    /// Patroni's own settings say how it logs in: Spilo changes some characters of passwords. No secret
    /// becomes an argument, which every process could read.
    private static let inside = #"""
        import os, subprocess, sys, yaml
        with open(os.environ.get("\#(Spilo.variables.home)", "\#(Spilo.paths.home)") + "/postgres.yml") as file:
            login = yaml.safe_load(file)["postgresql"]["authentication"]["replication"]
        os.environ["PGPASSWORD"] = str(login.pop("password", None) or "")
        login.pop("sslpassword", None)
        way = {"host": sys.argv[1], "port": sys.argv[2], "user": login.pop("username"),
               "replication": "true", "connect_timeout": 6, **login}
        quoted = {key: str(value).replace("\\", "\\\\").replace("'", "\\'") for key, value in way.items()}
        address = " ".join("%s='%s'" % pair for pair in quoted.items())
        sessions = []
        for _ in range(2):
            session = subprocess.Popen(["psql", "-XqAtw", "-d", address], stdin=subprocess.PIPE,
                                       stdout=subprocess.PIPE, stderr=subprocess.STDOUT, universal_newlines=True)
            sessions.append(session)
            try:
                session.stdin.write("IDENTIFY_SYSTEM;\n")
                session.stdin.flush()
            except BrokenPipeError:
                pass
            said = []
            for line in session.stdout:
                said += line.split()
                if line.count("|") == 3:
                    sys.stdout.write("connected\n")
                    break
            else:
                sys.stdout.write(" ".join(["refused", *said]) + "\n")
                break
        for session in sessions:
            session.communicate()
        """#

    init(_ output: [UInt8], from leader: MemberName) throws(AnswerProblem) {
        self.leader = leader
        for line in String(decoding: output.prefix(4096), as: UTF8.self).split(separator: "\n") {
            if line == "connected" { connections += 1 }
            guard line.hasPrefix("refused ") else { continue }
            // The words before that name the way, which is known already.
            let reason = line.dropFirst("refused ".count)
            complaint =
                String(reason.firstRange(of: "failed: ").map { reason[$0.upperBound...] } ?? reason)
                .cut(toBytes: 240).printable
        }
        guard connections > 1 || complaint != nil else {
            throw AnswerProblem(
                asked: "the attempt to reach \(leader)",
                seen: AnswerProblem.excerpt(of: output), expected: "a response from the leader")
        }
    }
}

// MARK: - The rule

extension Rules {
    /// S6: data is not deleted for a copy that cannot be made.
    func canCopyLeader(_ member: MemberName) -> Verdict {
        guard settled == .holds else { return settled }
        let reason = health.whyItCannotCopy(member)
        guard let access = observed.activity?[member]?.value?.access?.value,
            access.leader == health.leader
        else {
            return .wait(reason ?? "\(member) has not yet tested whether it can clone the leader")
        }
        return reason.map { .refused($0) } ?? .holds
    }
}

extension ClusterHealth {
    /// `nil` where it can, and where it was not tried.
    func whyItCannotCopy(_ member: MemberName) -> String? {
        let activity = observed.activity?[member]
        if let reason = activity?.reason ?? activity?.value?.access?.reason {
            return "it is unknown whether \(member) can clone the leader: \(reason)"
        }
        if let reason = observed.whyCopyWouldWait(of: member) { return reason }
        guard let access = activity?.value?.access?.value, let complaint = access.complaint else {
            return nil
        }
        // Its own stream ends before the copy begins.
        return access.connections + (isHealthy(member) ? 1 : 0) > 1
            ? nil : "\(member) cannot clone \(access.leader): \(complaint)"
    }
}

extension Draft {
    /// Refuses where the member tried in vain: its data would be gone, and no copy come.
    func canCopyLeader(_ member: MemberName) -> Bool {
        guard let reason = situation.health.whyItCannotCopy(member) else { return true }
        let cure = situation.health[member].activity?.refusedUser.map {
            "First " + TestRow.passwordAgain(for: $0) + ". Then"
        }
        block(
            code: .cannotCloneLeader, member, seen: reason,
            expected: "two working replication connections to the leader, as required for cloning",
            remedy:
                "\(cure ?? "Fix that first, then") try again. Until then the member keeps its data."
        )
        return false
    }
}
