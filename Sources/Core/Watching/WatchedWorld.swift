import Synchronization

/// What a round of `watch` needs of the world, for one cluster.
package protocol WatchedWorld: Sendable {
    /// Seconds since 1970. It may jump.
    var now: Int64 { get }
    /// The same moment on a clock in the policy's time zone.
    func local(_ moment: Int64) -> Int64

    var session: PlanningSession { get }
    /// One that has the CA's secret, even if other secrets are missing; `nil`: that secret is missing too.
    var renewalSession: PlanningSession? { get }
    func engine(_ session: PlanningSession, for user: any OperationUser) -> Engine
    func history() async -> HistoryReport
    func author() throws -> Author

    /// Stands for election, if it has a term. `nil`: no other one is elected, or nobody knows.
    func otherController(_ look: Look, for term: Duration?) async -> String?
    /// Whether there is room for one more apply.
    func takeTurn() async -> Bool

    /// What this controller last saw of another cluster.
    func evidence(about cluster: ClusterName) -> Promotion.Evidence?

    func log(_ line: String)
    /// - Returns: whether it was heard.
    func notify(_ news: JSONValue) async -> Bool
    func keep(notes: [UInt8])
}

extension WatchedWorld {
    package var renewalSession: PlanningSession? { session }
    package func evidence(about _: ClusterName) -> Promotion.Evidence? { nil }

    /// Nothing begins in the last minutes of a window.
    func staysOpen(_ windows: Windows) -> Bool {
        let now = now
        return Windows.margin.allSatisfy { windows.isOpen(at: local(now + $0)) }
    }
}

/// An apply that nobody sits in front of.
final class WatchedApply: OperationUser {
    let interrupts: AsyncStream<Void>
    private let interrupt: AsyncStream<Void>.Continuation
    private let clock: @Sendable () -> Int64
    private let log: @Sendable (String) -> Void
    private let state = Mutex(State())

    private struct State {
        var progress: ProgressLines?
        var began: Int64 = 0
        var lines: [String] = []
        var record: ApplyRecord?
        var isStopped = false
    }

    init(clock: @escaping @Sendable () -> Int64, log: @escaping @Sendable (String) -> Void) {
        (interrupts, interrupt) = AsyncStream.makeStream(of: Void.self)
        (self.clock, self.log) = (clock, log)
    }

    var lines: [String] { state.withLock { $0.lines } }
    /// `nil`: no step was begun.
    var record: ApplyRecord? { state.withLock { $0.record } }

    /// A second request would leave the running steps alone.
    func stop() {
        state.withLock { state in
            if !state.isStopped { interrupt.yield() }
            state.isStopped = true
        }
    }

    func consent(to _: Look) -> ApplyRequest? { nil }

    func tell(_ news: ApplyEvent) {
        let line = state.withLock { state -> String? in
            var line: String?
            switch news {
            case .begins(let look):
                state.progress = ProgressLines(names: StepNames(look.plan, in: look.topology))
                state.began = clock()
            case .event(.interruptReceived):
                line = "waiting for running steps to finish; no new steps will start"
            case .event(let event):
                line = state.progress?.line(for: event, at: .seconds(max(0, clock() - state.began)))
            case .ended(_, let record): state.record = record
            default: break
            }
            if let line { state.lines = state.lines.suffix(199) + [line] }
            return line
        }
        line.map(log)
    }
}

/// Asks the clock right before each act, as it may have jumped.
struct WindowedEffects: EffectSource {
    let base: any EffectSource
    let apply: WatchedApply
    let isAllowed: @Sendable (Action) -> Bool

    func effects(of action: Action, seeing observed: Observed) throws(MissingFact) -> [Effect] {
        guard isAllowed(action) else {
            apply.stop()
            throw MissingFact("the maintenance window has closed")
        }
        return try base.effects(of: action, seeing: observed)
    }
}
