@testable import Core
import Synchronization

/// The connections of one process of ours into the simulated world, behind the tool's own protocols.
final class Controller: NodeShell, WebClient, NodeHolder {
    let number: Int
    let world: Simulated
    private let operations = Mutex<[Sent: Operation]>([:])
    private var time: VirtualTime { world.time }

    /// A command by what its lock leaves as it is.
    private struct Sent: Hashable {
        var summary: String
        var input: Script.Input
        var node: NodeName
        init(_ command: Command, on node: NodeName) {
            summary = command.summary
            input = command.script.input
            self.node = node
        }
    }

    init(_ number: Int, in world: Simulated) {
        self.number = number
        self.world = world
        world.look { $0.controllers[number] = ControllerState() }
    }

    func record(_ command: Command, on node: NodeName, as operation: Operation) {
        operations.withLock { $0[Sent(command, on: node)] = operation }
    }

    /// SIGKILL: nothing more comes from it. What it had asked for goes on without it.
    func die() {
        world.look { world in
            world.tell("\(number) is killed")
            world.controllers[number]?.isAlive = false
            world.controllers[number]?.isActing = false
            world.controllers[number]?.clientsAreFreeSince = world.now
            world.endFault(of: number)
            for (node, holder) in world.locks where holder == number { world.locks[node] = nil }
        }
    }

    /// What a person wants of it, and accepted of its plan.
    func mayRisk(
        _ hazards: [String: Set<ServiceName>], forMembers staying: Set<MemberName>,
        restarting restarts: Set<MemberName>, for goal: Goal
    ) {
        world.look {
            $0.controllers[number]?.restarts = restarts
            $0.controllers[number]?.goal = goal
            $0.controllers[number]?.accepted = hazards
            $0.controllers[number]?.staying = staying
        }
    }

    /// What its plan could not see.
    func isBlind(to nodes: [NodeName]) {
        world.look { $0.controllers[number]?.blind = Set(nodes) }
    }

    func ends() {
        world.look { $0.controllers[number]?.isActing = false }
    }

    // MARK: - Shell

    func ask(_ query: Query, on node: NodeName) async throws(NoAnswer) -> CommandResult {
        if query.script.text.hasSuffix("flock 8\n") {
            return try await awaitEnd(on: node, limit: query.script.limit)
        }
        // Every server is observed as if its certificates had not arrived ahead of its probe.
        if query.script.text.hasSuffix("exec cat \(CertificateFile.client.path)\n") {
            return CommandResult(status: .exited(1))
        }
        // The longest by far, and the most frequent: searched once.
        let isLook = query.script.text.hasPrefix("project=")
        if !isLook, query.script.text.holds("verb=\(PoolerPause.Verb.reportEnd.rawValue)") {
            return try await lookForLeader(from: node)
        }
        await time.sleep(for: world.latency)
        let now = time.now
        if !isLook, let result = try answerForFailoverTest(query.script.text, on: node) {
            return result
        }
        if !isLook, let result = try answerAboutData(query.script.text, on: node) { return result }
        let isForRemnants = query.script.text.hasSuffix("list_remnants\n")
        let isForBackups = !isLook && query.script.text.holds(Backups.program)
        let isForLeader = !isLook && query.script.text.holds("IDENTIFY_SYSTEM")
        let isForPooler = !isLook && query.script.text.holds("SHOW POOLS")
        let isForEtcd = !isLook && query.script.text.holds("docker logs --tail 200")
        let asksPostgres = query.script.text.holds("pg_stat_progress_basebackup")
        let answer = world.state.withLock { state -> [UInt8]? in
            Simulated.advance(&state, to: now)
            guard state.world.controllers[number]?.isAlive == true, state.world.logsInto(node)
            else { return nil }
            if asksPostgres, !isLook {
                if Self.lostReading(node, &state, now) != nil { return nil }
                return state.world.postgresActivity(asked: query.script.text, on: node)
            }
            if isForRemnants {
                if Self.lostReading(node, &state, now) != nil { return nil }
                let project = query.script.text.firstMatch(of: /\nproject=(\S+)/)?.1 ?? ""
                return state.world.remnants(on: node, of: String(project))
            }
            if isForBackups {
                if Self.lostReading(node, &state, now) != nil { return nil }
                return state.world.backupAnswers(from: node)
            }
            if isForPooler {
                if Self.lostReading(node, &state, now) != nil { return nil }
                return state.world.poolerAnswer(from: node)
            }
            if isForEtcd {
                if Self.lostReading(node, &state, now) != nil { return nil }
                return state.world.etcdLog(asked: query.script.text, on: node)
            }
            if isForLeader {
                if Self.lostReading(node, &state, now) != nil { return nil }
                return state.world.leaderAccess(from: node)
            }
            var bytes = state.answers.probe(node, of: state.world)
            if let draw = Self.lostReading(node, &state, now) {
                guard draw % 3 == 0 else { return nil }
                // Torn in its middle.
                bytes.removeLast(bytes.count / 2)
                return bytes
            }
            return asksPostgres ? state.world.withActivity(bytes, on: node) : bytes
        }
        guard let answer else { throw .unreachable("no route to host") }
        return CommandResult(status: .exited(0), output: answer)
    }

    private func answerAboutData(_ script: String, on node: NodeName) throws(NoAnswer)
        -> CommandResult?
    {
        let now = time.now
        let (result, isHeard) = world.state.withLock { state in
            Simulated.advance(&state, to: now)
            let isHeard =
                state.world.controllers[number]?.isAlive == true && state.world.logsInto(node)
                && Self.lostReading(node, &state, now) == nil
            return (state.world.answer(to: script, on: node), isHeard)
        }
        guard isHeard || result == nil else { throw .unreachable("no route to host") }
        return result
    }

    /// Until no command runs there.
    private func awaitEnd(
        on node: NodeName, limit: Duration
    ) async throws(NoAnswer) -> CommandResult {
        let end = time.now + limit
        while time.now < end {
            await time.sleep(for: .milliseconds(500))
            let isOver = world.look { world -> Bool? in
                guard world.controllers[number]?.isAlive == true, world.logsInto(node) else {
                    return nil
                }
                return world.working[node, default: 0] == 0
            }
            guard let isOver else { throw .unreachable("no route to host") }
            if isOver { return CommandResult(status: .exited(0)) }
        }
        throw .unknownOutcome("no answer within its limit")
    }

    /// - Returns: `nil` when nothing is lost.
    private static func lostReading(
        _ node: NodeName, _ state: inout Simulated.State, _ now: Duration
    ) -> UInt64? {
        guard state.faults.isActive else { return nil }
        return state.readings.draw(
            oneIn: state.faults.readings, for: "probe", node.rawValue, at: now)
    }

    private struct Ahead {
        var operation: Operation
        var fate: Fate
        var latency: Duration
        /// It holds up whoever wants the lock.
        var isWorking = false
        /// Who goes down by it.
        var member: MemberName?
    }

    func perform(_ command: Command, on node: NodeName) async throws(NoAnswer) -> CommandResult {
        if command.summary == HistoryCommands.appending { return try remember(command, on: node) }
        if command.summary == "write \(DeclaredKeys.note.path)" {
            return try record(command, on: node)
        }
        // The simulated archive is never behind.
        if command.script.text.hasSuffix(" flush\n") { return CommandResult(status: .exited(0)) }
        if let result = try await performForFailoverTest(command, on: node) { return result }
        if command.summary == "run a command" { return try maintain(node) }
        let now = time.now
        let known =
            operations.withLock { $0[Sent(command, on: node)] } ?? Self.noteOfTried(command)
            ?? (command.summary == "remove old data" ? .data(.forgetAside(on: node)) : nil)
        let ahead = world.state.withLock { state -> Ahead? in
            Simulated.advance(&state, to: now)
            guard let operation = known else {
                state.world.oracle.note(
                    "RecordedEffects does not say what this does: \(command.summary)", at: now)
                return nil
            }
            guard state.world.controllers[number]?.isAlive == true else {
                return Ahead(operation: .nothing, fate: .unreachable, latency: .zero)
            }
            let fate = state.world.logsInto(node) ? state.world.fate(state.faults) : .unreachable
            state.world.tell("\(number): \(operation.told) on \(node): \(fate)")
            Leak.look(for: Leak.inCommand, in: command.script.text, &state.world)
            if case .unreachable = fate {
                return Ahead(operation: operation, fate: fate, latency: .milliseconds(100))
            }
            guard state.world.locks[node] == number else {
                // The command itself looks whose the lock is.
                return Ahead(operation: operation, fate: .failed, latency: .milliseconds(50))
            }
            state.world.working[node, default: 0] += 1
            state.world.oracle.acts(number, operation.told, on: node, in: state.world)
            state.world.controllers[number]?.isActing = true
            state.world.remember(operation, command, on: node)
            let member = state.world.announce(operation)
            if operation.takesDown { Simulated.acts(&state) }
            return Ahead(
                operation: operation, fate: fate, latency: state.world.latency(of: operation),
                isWorking: true, member: member)
        }
        guard let ahead else { return CommandResult(status: .exited(127)) }
        await time.sleep(for: ahead.latency)
        switch ahead.fate {
        case .cutAndLate: break
        default:
            // Before anything else happens at this moment, its work is done.
            defer { if ahead.isWorking { rests(node) } }
            guard case .hangs(let takesEffect) = ahead.fate else {
                return try await conclude(ahead, command, on: node)
            }
            if takesEffect { _ = try? done(ahead, on: node) }
            isOver(ahead)
        }
        return try await conclude(ahead, command, on: node)
    }

    /// The user's command of `maintain --each`, which runs without the lock.
    private func maintain(_ node: NodeName) throws(NoAnswer) -> CommandResult {
        let isRun = world.look { world in
            guard world.controllers[number]?.isAlive == true, world.logsInto(node) else {
                return false
            }
            if world.instances.names(where: \.isLeading).contains(where: {
                world.instances[$0]?.node == node
            }) {
                world.oracle.note(
                    "S2: the maintenance command runs on the leader's server", at: world.now)
            }
            world.maintained.insert(node)
            return true
        }
        guard isRun else { throw .unreachable("no route to host") }
        return CommandResult(status: .exited(0))
    }

    /// The notes that the engine writes after an apply are not steps.
    private static func noteOfTried(_ command: Command) -> Operation? {
        let paths = command.summary.dropFirst("write ".count).split(separator: ", ")
            .map(String.init)
        guard let first = paths.first,
            TriedChanges.note.service(of: first) != nil || first == SecretReferences.note.path,
            case .sensitive(let text) = command.script.input
        else { return nil }
        // Each note is one line.
        let files = zip(paths, text.reveal().split(separator: "\n")).map {
            WrittenFile(path: $0, file: WorldFile(content: $1 + "\n", mode: 0o600))
        }
        return .write(files, composed: nil)
    }

    /// The record of declared keys before the first step. The engine continues whatever becomes of it.
    private func record(_ command: Command, on node: NodeName) throws(NoAnswer) -> CommandResult {
        let isReached = world.look { world in
            guard world.controllers[number]?.isAlive == true, world.logsInto(node),
                case .plain(let text) = command.script.input
            else { return false }
            let file = WrittenFile(
                path: DeclaredKeys.note.path, file: WorldFile(content: text, mode: 0o644))
            _ = world.perform(.write([file], composed: nil), on: node)
            return true
        }
        guard isReached else { throw .unreachable("no route to host") }
        return CommandResult(status: .exited(0))
    }

    /// A line of the history: nothing else rests on it.
    private func remember(
        _ command: Command, on node: NodeName
    ) throws(NoAnswer) -> CommandResult {
        let isWritten = world.look { world in
            if case .plain(let line) = command.script.input {
                Leak.look(for: "the history", in: line, &world)
            }
            return world.controllers[number]?.isAlive == true && world.logsInto(node)
        }
        guard isWritten else { throw .unreachable("no route to host") }
        if case .plain(let line) = command.script.input {
            world.history.withLock { if $0.last != line { $0.append(line) } }
        }
        return CommandResult(status: .exited(0))
    }

    private func rests(_ node: NodeName) {
        world.look { $0.working[node, default: 1] -= 1 }
    }

    private func conclude(
        _ ahead: Ahead, _ command: Command, on node: NodeName
    ) async throws(NoAnswer) -> CommandResult {
        switch ahead.fate {
        case .unreachable: throw .unreachable("no route to host")
        case .cutBefore:
            isOver(ahead)
            throw .unknownOutcome("connection lost")
        case .failed:
            isOver(ahead)
            if ahead.isWorking { world.look { $0.oracle.failed(ahead.operation) } }
            return Self.failure("simulated failure")
        case .cutHalf:
            world.look {
                if $0.servers[node]?.isUp == true { $0.performHalf(ahead.operation, on: node) }
            }
            isOver(ahead)
            throw .unknownOutcome("connection lost")
        case .cutAndLate(let delay):
            later(ahead, on: node, after: delay)
            throw .unknownOutcome("connection lost")
        case .cutAfter:
            _ = try done(ahead, on: node)
            throw .unknownOutcome("connection lost")
        case .hangs:
            await time.sleep(for: command.script.limit)
            throw .unknownOutcome("no answer within its limit")
        case .slow(let delay):
            let result = try done(ahead, on: node)
            await time.sleep(for: min(delay, command.script.limit))
            if delay > command.script.limit { throw .unknownOutcome("no answer within its limit") }
            return result
        case .done: return try done(ahead, on: node)
        }
    }

    private func later(_ ahead: Ahead, on node: NodeName, after delay: Duration) {
        let due = time.now + delay
        world.state.withLock {
            $0.late.append(
                Simulated.Late(
                    due: due, node: node, operation: ahead.operation, member: ahead.member))
        }
    }

    private func isOver(_ ahead: Ahead) {
        guard let member = ahead.member else { return }
        world.look { $0.oracle.isOver(for: member) }
    }

    /// A server that lost its power meanwhile did a part of it; one out of reach did all, and cannot
    /// say so.
    private func done(_ ahead: Ahead, on node: NodeName) throws(NoAnswer) -> CommandResult {
        let operation = ahead.operation
        defer { isOver(ahead) }
        let end = world.look { world -> End in
            guard world.servers[node]?.isUp == true else {
                // It had begun: the power was cut in its middle.
                world.performHalf(operation, on: node)
                return End(isHeard: false)
            }
            let complaint = world.perform(operation, on: node)
            if let complaint { world.tell("\(number): \(operation.told): \(complaint)") }
            return End(complaint: complaint, isHeard: world.logsInto(node))
        }
        guard end.isHeard else { throw .unknownOutcome("connection lost") }
        return end.complaint.map { Self.failure($0) } ?? CommandResult(status: .exited(0))
    }

    private struct End {
        var complaint: String?
        var isHeard: Bool
    }

    private static func failure(_ text: String) -> CommandResult {
        CommandResult(status: .exited(1), errors: Array(text.utf8))
    }

    // MARK: - Lock

    func hold(
        _ command: Command, on node: NodeName, beat: Duration
    ) async throws(NoAnswer) -> NodeHold {
        if command.summary.hasSuffix(" is frozen") { return try freeze(command, on: node) }
        if beat == Hold.beat { return try await holdClients(on: node, limit: command.script.limit) }
        await time.sleep(for: .milliseconds(50))
        let status = world.look { world -> Int32? in
            guard world.controllers[number]?.isAlive == true, world.logsInto(node) else {
                return nil
            }
            Leak.look(for: Leak.inCommand, in: command.script.text, &world)
            guard world.locks[node] == nil else { return LockCommands.notFree }
            guard world.working[node, default: 0] == 0 else { return LockCommands.stillWorking }
            world.locks[node] = number
            world.oracle.isLocked(node, in: world)
            // Taken anew after it was let go.
            world.controllers[number]?.lostLocks[node] = nil
            world.controllers[number]?.lossKnownSince = nil
            return 0
        }
        guard let status else { throw .unreachable("no route to host") }
        if status == 0 { return .held(Held(node: node, controller: self)) }
        return .ended(CommandResult(status: .exited(status), errors: Array("another".utf8)))
    }

    private final class Held: HeldNode {
        let node: NodeName
        let controller: Controller
        var firstLine: String { LockCommands.held }
        init(node: NodeName, controller: Controller) {
            self.node = node
            self.controller = controller
        }
        func isAlive() async -> Bool {
            controller.world.look { world in
                let (number, holds) = (controller.number, world.locks[node] == controller.number)
                if !holds, world.controllers[number]?.lossKnownSince == nil {
                    world.controllers[number]?.lossKnownSince = world.now
                }
                return holds
            }
        }
        func release() async {
            controller.world.look { world in
                if world.locks[node] == controller.number { world.locks[node] = nil }
                // It may start over without this node.
                world.controllers[controller.number]?.lostLocks[node] = nil
            }
        }
    }
}
