/// Has a member go on with the data that it was chosen by, and with nothing of another one's.
///
/// Patroni starts each member as a standby of the newest timeline that it finds, also in the WAL archive. Where
/// two members took writes, that may be the other one's: Postgres then follows that log in place of its own, or
/// refuses to start. So a member that is to lead first recovers without Patroni, by its own log alone, and
/// begins a timeline that is newer than all others.
struct OwnTimeline: Action.Task {
    var member: MemberName
    var data: Goal.ChosenData
    var verb: Verb

    enum Verb: String, Sendable {
        /// Beside its data, while no member runs.
        case begin
        /// In the member, once it leads.
        case check
    }

    var json: JSONValue {
        .term(
            "database", verb: "\(verb.rawValue)_timeline", member: member,
            [
                "timeline": .int(Int64(data.timeline)), "position": .string(data.end.logPlace),
                "newest": verb == .begin ? .int(Int64(data.newest)) : nil,
                "copied": verb == .begin ? .bool(data.isCopied) : nil,
            ])
    }

    func traits(in topology: Topology) -> Traits {
        Traits(
            verb == .begin ? .change : nil, member.service, on: topology.member(member)?.node,
            verb == .begin
                ? "recover using only its own WAL"
                : "check that \(member) is the leader and has kept its own data")
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        let id = try ShellWord.quote(place.container.id)
        let chosen = "\(data.timeline) \(data.end.logPlace)"
        let script =
            switch verb {
            case .begin:
                "id=\(id)\n"
                    + SetDataAside.inVolumes(
                        of: "\"$id\"", Self.asOwner,
                        "begin \(chosen) \(data.newest)\(data.isCopied ? " copy" : "")",
                        options: "")
            case .check:
                "exec docker exec \(id) sh -c \(ShellWord.quoted(Self.program)) sh check \(chosen)\n"
            }
        return [
            .command(
                "\(verb.rawValue) the timeline of \(member)", script, limit: limit, on: place.node)
        ]
    }

    /// A large database takes its time to be copied.
    var limit: Duration { verb == .begin ? MakeBackup.limit : .seconds(60) }

    /// Postgres starts for nobody else.
    private static let asOwner = """
        \(Spilo.unpacking)
        owner=$(stat -c '--reuid %u --regid %g' "${PGDATA:-\(Spilo.paths.data)}")
        exec setpriv $owner --clear-groups sh -c \(ShellWord.quoted(program)) sh "$@"
        """

    private static let program = Spilo.script(PackageResources.own_timeline_sh)
}

extension Goal {
    /// What a member had when a person chose it.
    package struct ChosenData: Hashable, Sendable {
        var timeline: Int
        /// Where the last record of its log began.
        var end: Int64
        /// Of all timelines that some member has.
        var newest: Int
        /// Whether a copy of it is kept beside it.
        var isCopied = false
        var size: ByteCount?

        var copyCause: [Cause] {
            isCopied
                ? [
                    .topology(
                        "its data is first copied to data.aside-…"
                            + (size.map { " (\($0.rounded))" } ?? ""))
                ] : []
        }
    }
}
