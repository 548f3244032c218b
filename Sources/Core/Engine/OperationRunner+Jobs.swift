/// Work that has no plan, such as a backup. Nothing that concerns safety has a default.
struct Job: Sendable {
    /// Whether a job excludes applies and other such jobs (S7).
    enum Lock: Sendable {
        case cluster
        /// For work that changes nothing that an apply relies on. It cannot delay a repair or a renewal.
        case none
    }

    /// The command's name in the history, and for those who wait for the lock.
    var name: String
    var lock: Lock
    /// A job with a hazard also needs confirmation.
    var hazards: Set<Hazard>
    var whileUnfinished: UnfinishedWork.Policy
    /// What is observed in addition to the usual questions.
    var needs: Set<ReadingNeed> = []
}

extension OperationRunner {
    /// Checks a job, gets consent, and runs it. A dry run makes the same checks.
    /// - Parameters:
    ///   - prepare: decides what to do, or throws. With a lock, it is called again on an observation under the lock.
    ///   - furtherHazards: those that depend on the state of the cluster.
    ///   - describe: the lines that precede the confirmation, or that a dry run prints.
    /// - Returns: `nil` in a dry run.
    func run<Input: Sendable, Output: Sendable>(
        _ job: Job, prepare: (Look) async throws -> Input,
        furtherHazards: (Look) -> Set<Hazard> = { _ in [] },
        describe: (Input) -> [String] = { _ in [] },
        work: @escaping @Sendable (Input, JobShell) async throws -> Output
    ) async throws -> Output? {
        let look = try await observe(asking: job.needs)
        let hazards = try hazards(of: job, in: look).union(furtherHazards(look))
        let input = try await prepare(look)
        if user.isDryRun || !hazards.isEmpty { user.report(.results(describe(input))) }
        try requireAccepted(hazards)
        guard !user.isDryRun else { return nil }
        if !hazards.isEmpty { try user.confirm() }
        guard job.lock == .cluster else {
            return try await work(input, JobShell(self, job.name, look, shell))
        }
        let covering = try await lock(for: job, on: look.reached)
        let result: Result<Output, any Error>
        do {
            try requireAccepted(
                try self.hazards(of: job, in: covering.look).union(furtherHazards(covering.look)))
            let input = try await prepare(covering.look)
            let locked = LockedWorld(
                shell: shell, web: web, holder: holder, lock: covering.lock,
                project: desired.project)
            let shell = JobShell(self, job.name, covering.look, locked, holder: locked)
            result = .success(
                try await whileHeld(covering.lock, job) { try await work(input, shell) })
        } catch {
            result = .failure(error)
        }
        await covering.lock.release()
        return try result.get()
    }

    private func hazards(of job: Job, in look: Look) throws(Refusal) -> Set<Hazard> {
        let obstacles = job.whileUnfinished.obstacles(
            in: look.topology, look.observed, changesLeader: false)
        guard obstacles.blockers.isEmpty else { throw .blocked(obstacles.blockers) }
        guard !obstacles.asking.isEmpty else { return job.hazards }
        if !user.accepted.contains(.unfinished) {
            user.report(.messages(obstacles.asking.map { "\($0.risk). \($0.remedy)" }))
        }
        return job.hazards.union([.unfinished])
    }

    private func requireAccepted(_ hazards: Set<Hazard>) throws(Refusal) {
        guard hazards.isSubset(of: user.accepted) else {
            throw .hazards(hazards.subtracting(user.accepted).sorted())
        }
    }

    private func lock(for job: Job, on nodes: [NodeName]) async throws -> CoveringLock<Look> {
        let request = try user.request()
        let owner = LockHolder(
            author: request.author, since: user.record(of: job.name, running: []).startedAt,
            purpose: job.name)
        let covering = try await CoveringLock.acquire(on: nodes) { nodes throws(Refusal) in
            do throws(LockRefusal) {
                return try await ClusterLock.acquire(
                    on: nodes, for: owner, project: desired.project, patience: request.patience,
                    holder: holder, time: time
                ) { user.report(.waitingForLock($0)) }
            } catch {
                throw .lock(error)
            }
        } look: { () throws(Refusal) in
            try await observe(asking: job.needs)
        } reached: {
            $0.reached
        }
        guard let covering else { throw Refusal.serversCame }
        return covering
    }

    /// Cancels the work if the lock is lost, because an apply could then restart or replace the leader.
    private func whileHeld<Output: Sendable>(
        _ lock: ClusterLock, _ job: Job, _ work: @escaping @Sendable () async throws -> Output
    ) async throws -> Output {
        try await withThrowingTaskGroup(of: Output.self) { group in
            group.addTask { try await work() }
            group.addTask {
                guard let node = await lock.loss(time: time) else { throw CancellationError() }
                throw ProcedureRefusal.failure(
                    "\(job.name) was interrupted because \(node.lockLost). Check whether it took effect before you repeat it"
                )
            }
            defer { group.cancelAll() }
            guard let output = try await group.next() else { throw CancellationError() }
            return output
        }
    }
}
