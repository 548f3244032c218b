/// Performs the orders of a `Run`: the short loop between the state machine and the world.
package struct Driver: Sendable {
    private let performer: Performer
    private let shell: any NodeShell
    private let holder: any NodeHolder
    private let time: any Timekeeper
    private let readings: any ReadingSource
    private let effects: any EffectSource
    private let executor: (any TaskExecutor)?
    private let sink: @Sendable (Event) -> Void

    /// - Parameters:
    ///   - executor: where acts run; `nil`: wherever Swift runs tasks.
    ///   - sink: called with every event, in order, from one task.
    package init(
        shell: any NodeShell, web: any WebClient, holder: any NodeHolder, time: any Timekeeper,
        readings: any ReadingSource, effects: any EffectSource,
        executor: (any TaskExecutor)? = nil, sink: @escaping @Sendable (Event) -> Void
    ) {
        performer = Performer(shell: shell, web: web)
        self.shell = shell
        self.holder = holder
        self.time = time
        self.readings = readings
        self.effects = effects
        self.executor = executor
        self.sink = sink
    }

    /// Runs to its end. `interrupts` brings an element for each request to stop: after the first,
    /// running steps end and nothing new starts; after the second it lets go of what is held and
    /// returns, and acts under way are neither awaited nor cancelled.
    ///
    /// - Parameters:
    ///   - observed: the whole observation that the plan was made from.
    ///   - withdrawals: brings a reason when nothing may be done any more: running steps end.
    package func drive(
        _ run: consuming Run, observed: Observed, interrupts: AsyncStream<Void>,
        withdrawals: AsyncStream<String> = AsyncStream { $0.finish() }
    ) async -> Report {
        var run = run
        var latest = observed
        let (inputs, mailbox) = AsyncStream.makeStream(of: Incoming.self)
        let holds = Holds(of: run.plan, by: holder, asking: shell, time: time) {
            mailbox.yield(Incoming(input: $0))
        }
        return await withDiscardingTaskGroup { group in
            group.addTask {
                for await _ in interrupts { mailbox.yield(Incoming(input: .interrupted)) }
            }
            group.addTask {
                for await reason in withdrawals {
                    mailbox.yield(Incoming(input: .withdrawn(reason)))
                }
            }
            if !holds.isEmpty { group.addTask { await holds.watch() } }
            var report = await obey(run.start(at: time.now), holds, latest, mailbox, &group)
            var incoming = inputs.makeAsyncIterator()
            while report == nil, let next = await incoming.next() {
                var input = next.input
                if case .read(let id, let fresh) = input {
                    latest.take(next.needs, from: fresh)
                    input = .read(id, latest)
                }
                report = await obey(
                    run.handle(input, at: time.now), holds, latest, mailbox, &group)
            }
            group.cancelAll()
            await holds.end()
            return report ?? run.abandon(at: time.now)
        }
    }

    private func obey(
        _ orders: [Run.Order], _ holds: Holds, _ latest: Observed,
        _ mailbox: AsyncStream<Incoming>.Continuation, _ group: inout DiscardingTaskGroup
    ) async -> Report? {
        var report: Report?
        for order in orders {
            switch order {
            case .emit(let event):
                sink(event)
                // Before another step can take the same.
                if case .stepFinished(let id, _, _) = event { await holds.letGo(id) }
            case .read(let id, let asked, let pause):
                let needs = readings.complete(asked, knowing: latest)
                group.addTask {
                    // As long as the run asks for: it says why (`Run.pause`).
                    if pause > .zero { await time.sleep(for: pause) }
                    let fresh = needs.isEmpty ? latest : await readings.refresh(latest, needs)
                    mailbox.yield(Incoming(input: .read(id, fresh), needs: needs))
                }
            case .act(let id, let action): act(id, action, holds, latest, mailbox)
            case .finish(let final): report = final
            }
        }
        return report
    }

    /// In a task of its own, which no cancellation reaches: a mutating command is never cut short.
    private func act(
        _ id: StepID, _ action: Action, _ holds: Holds, _ latest: Observed,
        _ mailbox: AsyncStream<Incoming>.Continuation
    ) {
        let sequence: [Effect]
        do throws(MissingFact) {
            sequence = try effects.effects(of: action, seeing: latest)
        } catch {
            mailbox.yield(Incoming(input: .performed(id, .notStarted(error.text))))
            return
        }
        Task(executorPreference: executor) { [performer] in
            let outcome = await holds.during(id) { await performer.perform(sequence) }
            mailbox.yield(Incoming(input: .performed(id, outcome)))
        }
    }
}

private struct Incoming: Sendable {
    var input: Run.Input
    /// Only what was read anew replaces what was known: readings overtake each other.
    var needs: Set<ReadingNeed> = []
}

extension Observed {
    mutating func take(_ needs: Set<ReadingNeed>, from fresh: Observed) {
        for need in needs {
            switch need {
            case .patroni:
                members = fresh.members
                views = fresh.views
                activity = fresh.activity
                (replaying, replayRates) = (fresh.replaying, fresh.replayRates)
            case .node(let node): nodes[node] = fresh.nodes[node]
            case .dataPlaces(let address): nodes[address.node] = fresh.nodes[address.node]
            case .etcd: etcd = fresh.etcd
            case .history, .terms: history = fresh.history
            case .applies: applies = fresh.applies
            case .setup: setup = fresh.setup
            case .sites: siteReadings = fresh.siteReadings
            case .remnants: remnants = fresh.remnants
            case .roundTrips: roundTrips = fresh.roundTrips
            case .digest: digests = fresh.digests
            case .dataCopy: dataCopies = fresh.dataCopies
            case .lastApply: lastApply = fresh.lastApply
            case .upgrade: upgrade = fresh.upgrade
            case .migration: migration = fresh.migration
            case .catalog, .anyEdit: catalog = fresh.catalog
            case .component(let address):
                var nodes = components[address.service] ?? [:]
                nodes[address.node] = fresh.components[address.service]?[address.node]
                components[address.service] = nodes.isEmpty ? nil : nodes
            case .configuration: configuration = fresh.configuration
            case .activity, .vitals, .extensions, .logins: activity = fresh.activity
            case .activityOf(let member), .vitalsOf(let member), .leaderAccess(let member):
                var known = activity ?? [:]
                known[member] = fresh.activity?[member]
                activity = known
            }
        }
    }
}
