/// `verify --failover`: makes the leader fail without warning, and measures what clients see.
package struct FailoverTest: Sendable {
    private let id: String
    private let password: Secret
    private let keepsOutputClean: Bool
    private let job = Job(
        name: "verify --failover", lock: .cluster, hazards: [.outage],
        whileUnfinished: .init(upgrade: .refuse, migration: .refuse, restore: .refuse),
        needs: [.activity, .logins])

    /// How long all paths may take to reach a leader, and services to reconnect.
    private static let routingLimit = Duration.seconds(45)
    /// Covers the old leader's crash recovery and rewind.
    private static let rejoinLimit = Duration.seconds(600)

    /// - Parameters:
    ///   - id: random letters and digits that identify this run.
    ///   - password: a random one, for the temporary role of the writers.
    ///   - keepsOutputClean: prints the plan to standard error, because a program reads standard output.
    package init(id: String, password: Secret, keepsOutputClean: Bool = false) {
        (self.id, self.password, self.keepsOutputClean) = (id, password, keepsOutputClean)
    }

    /// - Returns: `nil` in a dry run.
    package func run(by runner: OperationRunner) async throws -> FailoverTestResult? {
        var shown: FailoverTestPlan?
        return try await runner.run(job) { look in
            let plan = try FailoverTestPlan(look)
            if let shown { try plan.refuseLosses(beyond: shown) }
            shown = plan
            return plan
        } furtherHazards: { look in
            FailoverTestPlan.mayLoseData(look) ? [.dataLoss] : []
        } describe: { plan in
            guard keepsOutputClean else { return plan.lines }
            runner.user.report(.messages(plan.lines))
            return []
        } work: { plan, shell in
            let startedAt = runner.user.record(of: job.name, running: []).startedAt
            var result: FailoverTestResult?
            do {
                try await shell.recording(
                    try ContainerProgram([], in: plan.leader.name, of: shell.look)
                ) {
                    result = try await test(plan, startedAt: startedAt, shell, runner)
                    if let failed = result?.checks.first(where: { $0.verdict != .holds }) {
                        throw ProcedureRefusal.failure("\(failed.name): \(failed.measured)")
                    }
                }
            } catch  where result != nil {
                // The history has the failure, and the result explains it.
            }
            if let result {
                await write(FailoverTestRecord.note.file(result.record), shell, runner)
            }
            return result
        } ?? nil
    }

    private func test(
        _ plan: FailoverTestPlan, startedAt: String, _ shell: JobShell, _ runner: OperationRunner
    )
        async throws
        -> FailoverTestResult
    {
        let limit = plan.promotionLimit + Self.routingLimit * 3 + Self.rejoinLimit
        let writers = FailoverWriters(plan: plan, id: id, password: password, limit: limit)
        let (start, stop) = (try writers.start(), try writers.stop())
        try await shell.assist(
            try plan.leader.setUp(password: password, for: limit), on: plan.leader.node)
        async let writing = shell.accompany(with: start, on: writers.node)
        let outcome: Result<FailoverTestResult?, any Error>
        do {
            outcome = .success(try await failLeader(plan, startedAt: startedAt, shell, runner))
        } catch {
            outcome = .failure(error)
        }
        _ = await shell.accompany(with: stop, on: writers.node)
        var writes =
            await writing.map(writers.report)
            ?? .unreachable("the writers' connection was lost")
        writes = writes.map { report in
            var report = report
            let redactor = shell.look.observed.redactor()
            for index in report.paths.indices {
                report.paths[index].error = report.paths[index].error.map(redactor.redact)
            }
            return report
        }
        var leader: FailoverTestPlan.Member?
        _ = await poll(for: Self.routingLimit, runner) {
            leader = (try? await runner.observe()).flatMap(Self.leader)
            return leader != nil
        }
        if let leader {
            await attempt(try leader.cleanUp(), on: leader.node, shell, runner)
        } else {
            runner.user.report(
                .messages([
                    "warning: there is no leader, so the table and the role of the test remain until the next test"
                ]))
        }
        guard var result = try outcome.get() else {
            let faults = zip(plan.paths, writes.value?.paths ?? []).filter { $1.confirmed == 0 }
                .map { "\($0.name): \($1.error ?? "no write was confirmed")" }
            throw ProcedureRefusal(
                "the leader was not touched, because not every path accepts writes. See matriarch verify --write",
                details: faults + [writes.reason].compactMap(\.self), needsDecision: false)
        }
        result.writes = writes
        if result.promotion != nil {
            if runner.desired.hasBackups || runner.desired.hasSupabase {
                runner.user.report(
                    .messages(["Checking what depends on the new leader, for up to a few minutes"]))
            }
            result.further = await checkArchive(of: leader, shell) + checkAPI(runner)
        }
        return result
    }

    /// - Returns: `nil` if the writers did not start, so that nothing was done.
    private func failLeader(
        _ plan: FailoverTestPlan, startedAt: String, _ shell: JobShell, _ runner: OperationRunner
    )
        async throws
        -> FailoverTestResult?
    {
        func say(_ text: String) { runner.user.report(.messages([text])) }
        guard await awaitWrites(on: plan.leader, plan, runner) else { return nil }
        let current = try FailoverTestPlan(await runner.observe(asking: [.logins]))
        guard current.leader == plan.leader, plan.mayLoseCommits || !current.mayLoseCommits else {
            throw ProcedureRefusal(
                "the leader was not touched, because the cluster has changed. Run the test again")
        }
        var result = FailoverTestResult(plan: plan, startedAt: startedAt)
        await write(
            FailoverTestStart.note.file(
                .init(startedAt: startedAt, member: plan.leader.name.rawValue)), shell, runner)
        let fault = try await shell.take(try plan.leader.freeze())
        let begin = runner.time.now
        say(
            "\(plan.leader.name) is frozen, and its server restarts it if you interrupt the test. Waiting for Patroni to promote a replica"
        )
        let promoted = await awaitPromotion(plan, runner)
        if let member = promoted {
            result.promotion = (member.name, runner.time.now - begin)
            say("\(member.name) was promoted. Waiting for the writers to reach it")
            _ = await awaitWrites(on: member, plan, runner)
        } else {
            let questions = plan.replicas.map {
                ($0.name, $0.electionLog(ofLast: runner.time.now - begin))
            }
            result.electionLogs = await runner.nodes.ask(Dictionary(questions) { $1 })
                .compactMapValues { $0.value.map(shell.look.observed.redactor().redact) }.filter {
                    !$1.isEmpty
                }
        }
        let hasLasted = await fault.isAlive()
        result.restart = runner.time.now - begin
        await fault.release()
        guard hasLasted else {
            throw ProcedureRefusal.failure(
                "the connection to \(plan.leader.node) was lost, so the fault ended early and the test has no result."
                    + " Run it again when matriarch status shows a healthy cluster")
        }
        say("\(plan.leader.name) is starting again. Waiting for it to rejoin")
        var look: Look?
        let hasRejoined = await poll(for: Self.rejoinLimit, runner) {
            look = try? await runner.observe()
            guard let look else { return false }
            if result.promotion == nil, await canReinstate(plan, look, runner),
                let command = try? plan.leader.reinstate()
            {
                await attempt(command, on: plan.leader.node, shell, runner)
            }
            return look.health.leader != nil && look.health.isSound(plan.leader.name)
        }
        let leads = look?.health.leader == plan.leader.name
        if result.promotion == nil, !leads, let late = look?.health.leader {
            result.promotion = (late, runner.time.now - begin)
        }
        result.rejoin =
            !hasRejoined
            ? .unreachable(
                "not within \(Self.rejoinLimit.inWords)"
                    + (look.map { ": \(ClusterStatus($0).headline)" } ?? ""))
            : leads && result.promotion != nil
                ? .unreachable("it is the leader again") : .known(runner.time.now - begin)
        if let leader = look.flatMap(Self.leader), leader != promoted {
            _ = await awaitWrites(on: leader, plan, runner)
        }
        return result
    }

    /// Whether there is no leader, and the old one still has every commit, because no replica has left recovery.
    private func canReinstate(_ plan: FailoverTestPlan, _ look: Look, _ runner: OperationRunner)
        async -> Bool
    {
        let members = look.observed.members
        guard look.health.leader == nil, let old = members[plan.leader.name]?.value, old.serves,
            let timeline = old.timeline,
            plan.replicas.allSatisfy({
                members[$0.name]?.value?.timeline.map { $0 <= timeline } == true
            })
        else { return false }
        let questions = Dictionary(plan.replicas.map { ($0.name, $0.isPromoted) }) { $1 }
        return await runner.nodes.ask(questions).values.allSatisfy { $0.value == false }
    }

    // MARK: - Waiting

    private func poll(
        for limit: Duration, _ runner: OperationRunner, until isDone: () async -> Bool
    ) async -> Bool {
        let end = runner.time.now + limit
        while !Task.isCancelled, runner.time.now < end {
            if await isDone() { return true }
            await runner.time.sleep(for: .milliseconds(500))
        }
        return false
    }

    private func awaitWrites(
        on leader: FailoverTestPlan.Member, _ plan: FailoverTestPlan, _ runner: OperationRunner
    )
        async -> Bool
    {
        await poll(for: Self.routingLimit, runner) {
            await runner.nodes.ask(leader.writingPaths).value == plan.paths.count
        }
    }

    private func awaitPromotion(_ plan: FailoverTestPlan, _ runner: OperationRunner) async
        -> FailoverTestPlan.Member?
    {
        await withTaskGroup(of: FailoverTestPlan.Member?.self) { group in
            for replica in plan.replicas {
                group.addTask {
                    let isPromoted = await poll(for: plan.promotionLimit, runner) {
                        await runner.nodes.ask(replica.isPromoted).value == true
                    }
                    return isPromoted ? replica : nil
                }
            }
            defer { group.cancelAll() }
            for await case let promotion? in group { return promotion }
            return nil
        }
    }

    // MARK: - Afterwards

    private static func leader(in look: Look) -> FailoverTestPlan.Member? {
        look.health.leader.flatMap { name in
            look.membersThatRun[name].map {
                .init(name: name, node: $0.node, container: $0.container)
            }
        }
    }

    private func checkArchive(of leader: FailoverTestPlan.Member?, _ shell: JobShell) async
        -> [Promise]
    {
        guard shell.look.topology.desired.hasBackups else { return [] }
        func check(_ verdict: Promise.Verdict, _ text: String) -> [Promise] {
            [
                Promise(
                    code: .checkFailoverArchive, "the new leader archives WAL", verdict, text,
                    remedy: "see matriarch status, and matriarch logs postgres --errors")
            ]
        }
        guard let leader, let command = try? leader.archive(),
            let result = try? await shell.result(of: command, on: leader.node)
        else { return check(.unknown, "the leader could not be queried") }
        return result.succeeded
            ? check(.holds, "\(leader.name) archived a segment of its timeline")
            : check(.broken, shell.look.observed.redactor().redact(result.lastLine))
    }

    private func checkAPI(_ runner: OperationRunner) async -> [Promise] {
        guard runner.desired.hasSupabase else { return [] }
        var checks = [
            Promise(
                code: .checkSupabaseAPI, "Supabase's API answers", .unknown,
                "the cluster could not be observed")
        ]
        _ = await poll(for: Self.routingLimit, runner) {
            guard let look = try? await runner.observe() else { return false }
            checks = await runner.nodes.run(look.apiTrials)
            return checks.allSatisfy { $0.verdict == .holds }
        }
        return checks
    }

    private func write(_ note: FileSpec, _ shell: JobShell, _ runner: OperationRunner) async {
        guard let command = try? Command.writeFiles([note], in: runner.desired.project) else {
            return
        }
        await withDiscardingTaskGroup { group in
            for node in shell.look.reached {
                group.addTask { await attempt(command, on: node, shell, runner) }
            }
        }
    }

    private func attempt(
        _ command: Command, on node: NodeName, _ shell: JobShell, _ runner: OperationRunner
    ) async {
        do throws(ProcedureRefusal) {
            try await shell.assist(command, on: node)
        } catch {
            runner.user.report(
                .messages(["warning: could not \(command.summary) on \(node): \(error.text)"]))
        }
    }
}
