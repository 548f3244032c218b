/// Writes what changed to disk while the member serves: it stops sooner then.
struct Checkpoint: Action.Task {
    /// On a slow disk.
    static let limit = Duration.seconds(3600)
    var member: MemberName
    var limit = Self.limit
    private var summary: String { "run a checkpoint on \(member)" }

    var json: JSONValue { .term("database", verb: "checkpoint", member: member) }

    func traits(in topology: Topology) -> Traits {
        Traits(nil, member.service, on: topology.member(member)?.node, summary)
    }

    /// One that fails is no reason to stop: whoever takes the member down has it write another.
    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        let script = """
            docker exec -e PGAPPNAME=matriarch -e PGOPTIONS=\(Command.ownNames) \
            \(try ShellWord.quote(place.container.id)) \
            timeout -s INT -k 5 \(limit.wholeSeconds - 20) psql -X -q -w \
            -U postgres -d postgres -c CHECKPOINT || true

            """
        return [.command(summary, script, limit: limit, on: place.node)]
    }
}

extension Draft {
    /// Clients that are held while Postgres restarts would wait for it, too. A switchover has one in any case.
    func checkpoint(before action: Action, after: [StepID]) -> [StepID] {
        let checkpoint: Checkpoint
        switch action {
        case .patroni(.restart(let member)): checkpoint = Checkpoint(member: member)
        // Whoever asks for it may want to mend a Postgres that hangs.
        case .patroni(.restartNow(let member)):
            checkpoint = Checkpoint(member: member, limit: .seconds(60))
        default: return []
        }
        return [
            add(
                "checkpoint-before-restart:\(checkpoint.member)", .task(checkpoint),
                because: [.topology("clients wait while \(checkpoint.member) restarts")],
                after: after, done: .commandSucceeded, limit: checkpoint.limit)
        ]
    }
}
