/// Writes what changed to disk while the member serves: it stops sooner then.
struct Checkpoint: Action.Task {
    /// On a slow disk.
    static let limit = Duration.seconds(3600)
    var member: MemberName
    var limit = Self.limit
    /// S6: the disk can fill up after planning, and the following switchover would then lose commits without consent.
    var failsIfDiskIsFull = false
    private var summary: String { "run a checkpoint on \(member)" }

    var json: JSONValue { .term("database", verb: "checkpoint", member: member) }

    func traits(in topology: Topology) -> Traits {
        Traits(nil, member.service, on: topology.member(member)?.node, summary)
    }

    /// One that fails is no reason to stop: whoever takes the member down has it write another.
    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        return [.command(summary, try script(in: place.container.id), limit: limit, on: place.node)]
    }

    func script(in container: String) throws -> String {
        let fullStatus = 75
        let program = ServerProgram(PackageResources.checkpoint_sh).text(with: [
            "limit": limit.wholeSeconds - 20, "least_free": DiskRoom.logFile.bytes >> 10,
            "full_status": failsIfDiskIsFull ? fullStatus : 0,
        ])
        let refusal =
            "the disk of \(member) is full, so a switchover can lose commits; free up disk space, or"
            + " repeat the command with --accept data-loss"
        return """
            status=0
            docker exec \(try ShellWord.quote(container)) sh -c \(ShellWord.quoted(program)) || status=$?
            if [ $status = \(fullStatus) ]; then echo \(try ShellWord.quote(refusal)) >&2; exit 1; fi

            """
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
