/// One step for each thing that a server lacks, all servers side by side. None restarts a container.
struct SetupStage: Stage {
    let draft: Draft

    func plan(_ setup: ServerSetup) {
        let names = situation.desired.nodes.map(\.name)
        guard draft.isEverythingSeen([situation.desired.name], before: "the servers are prepared")
        else { return }
        for node in names {
            let reading = situation.observed.setup?[node]
            guard let lacks = reading?.value?.lacks else {
                draft.block(
                    code: .setupCheckFailed, node, seen: reading?.reason ?? "it was not checked",
                    expected: "a successful check of the server's prerequisites",
                    remedy: "Run the command again.")
                continue
            }
            guard isAllowed(on: node, lacks) else { continue }
            if lacks.contains("standalone") {
                draft.advise(
                    code: .dockerSwarmMember,
                    "\(node) is part of a docker swarm, and dockerd cannot start in swarm mode with"
                        + " live-restore. Matriarch does not enable it, so restarting docker on this"
                        + " server also restarts PostgreSQL. If"
                        + " /etc/docker/daemon.json enables live-restore, remove that setting before"
                        + " the next reboot")
            }
            var last: [StepID] = []
            for need in setup.needs where lacks.contains(need.word) {
                last = [
                    draft.add(
                        "prepare-\(need.name):\(node)",
                        .task(SetUpServer(node: node, need: need, setup: setup)),
                        because: [.topology(need.cause)], after: last, done: .commandSucceeded,
                        limit: SetUpServer.limit)
                ]
            }
        }
    }

    private func isAllowed(on node: NodeName, _ lacks: Set<String>) -> Bool {
        if lacks.contains("debian") {
            draft.block(
                code: .osUnsupported, node, seen: "apt is not installed",
                expected: "Debian or Ubuntu",
                remedy:
                    "Prepare the server manually. docs/start/first-cluster.md lists the requirements."
            )
        } else if lacks.contains("root") {
            draft.block(
                code: .rootRequired, node, seen: "the SSH user is not root",
                expected: "root, or a user with sudo",
                remedy: "Set sudo: true under nodes.\(node).ssh.")
        } else if lacks.contains("unconfined") {
            draft.block(
                code: .dockerIsSnap, node,
                seen: "Docker is installed as a snap, which cannot read the project directory",
                expected: "Docker from the system's or Docker's own packages",
                remedy: "Remove the snap if no container needs it, and run prepare again.")
        } else if lacks.contains("systemd") {
            draft.advise(
                code: .systemdMissing,
                "\(node) does not run systemd. Make sure that docker starts at boot, that a"
                    + " shutdown hands the leader role over, that the"
                    + " clock is synchronized, and that security updates are installed")
        }
        return lacks.isDisjoint(with: ["debian", "root", "unconfined"])
    }
}

/// Gives a server one thing that it lacks. It succeeds only where the server has that afterwards.
struct SetUpServer: Action.Task {
    /// On a slow line.
    static let limit = Duration.seconds(1800)
    var node: NodeName
    var need: ServerSetup.Need
    var setup: ServerSetup

    var json: JSONValue { .term("server", verb: "prepare_\(need.word)", node: node) }

    func traits(in topology: Topology) -> Traits {
        Traits(words: Words(.change, need.name, on: node, need.act))
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        // No service that it starts may keep the lock.
        let script =
            setup.script + """
                exec 8>&- < /dev/null
                make_\(need.word)
                has_\(need.word) > /dev/null || { echo "the step ran, but had no effect" >&2; exit 1; }

                """
        return [.command("\(need.name): \(need.act)", script, limit: Self.limit, on: node)]
    }
}
