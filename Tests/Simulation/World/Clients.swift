@testable import Core
import Synchronization

/// Clients that wait at the pooler of a server, by a command that is being held there.
struct WaitingClients: Sendable {
    /// The process of ours that holds it.
    var controller: Int
    /// When the command last heard of that.
    var heardAt: Duration
    /// The command's input has ended, as soon as the server is reached.
    var isLetGo = false
    /// Which start of which leader they were served by.
    var leader: String
    var since: Duration
    /// The container ends the pause by itself, before the command ends.
    var isPaused = true
}

extension World {
    mutating func passClientTime() {
        for node in nodes {
            guard let clients = waiting[node] else { continue }
            if clients.isPaused, hasNewLeader(from: node) || now - clients.since >= .seconds(45) {
                tell("clients on \(node) go on")
                waiting[node]?.isPaused = false
            }
            let isHeard = controllers[clients.controller]?.isAlive == true && logsInto(node)
            if isHeard, !clients.isLetGo {
                waiting[node]?.heardAt = now
            } else if isHeard || now - clients.heardAt >= Hold.patience
                || servers[node]?.isUp != true
            {
                if waiting[node]?.isPaused == true { tell("clients on \(node) go on") }
                waiting[node] = nil
            }
        }
    }
}

extension World {
    /// What PgBouncer's two processes say of themselves.
    func poolerAnswer(from node: NodeName) -> [UInt8] {
        let tables = """
            version
            PgBouncer 1.26.2
            key|value
            paused|\(waiting[node]?.isPaused == true ? "yes" : "no")
            database|user|cl_active|cl_waiting|sv_idle|maxwait
            app|shop|1|0|1|0

            """
        return Array((tables + tables).utf8)
    }

    /// Whether the pooler gets to a leader that has started since its clients began to wait.
    fileprivate func hasNewLeader(from node: NodeName) -> Bool {
        guard let leader = dcs.leader, instances[leader]?.isLeading == true,
            let former = waiting[node]?.leader
        else { return false }
        return startOfLeader != former && findsLeader(leader, from: node)
    }

    fileprivate var startOfLeader: String {
        dcs.leader.map { "\($0): \(startTime(of: $0) ?? "down")" } ?? "nobody"
    }
}

extension Controller {
    /// For a second, as the tool's own script does.
    func lookForLeader(from node: NodeName) async throws(NoAnswer) -> CommandResult {
        for _ in 0..<10 {
            await world.time.sleep(for: .milliseconds(100))
            let isThere = world.look { world -> Bool? in
                guard world.controllers[number]?.isAlive == true, world.logsInto(node) else {
                    return nil
                }
                return world.waiting[node]?.isPaused != true
            }
            guard let isThere else { throw .unreachable("no route to host") }
            if isThere { return CommandResult(status: .exited(0)) }
        }
        return CommandResult(status: .exited(1))
    }

    func holdClients(
        on node: NodeName, limit: Duration
    ) async throws(NoAnswer) -> NodeHold {
        let fate = world.state.withLock { $0.world.fate($0.faults) }
        let latency = world.look { $0.seed.number(50...3000) }
        await world.time.sleep(for: .milliseconds(latency))
        switch fate {
        case .unreachable, .cutBefore, .cutAndLate: throw .unreachable("no route to host")
        case .failed:
            return .ended(CommandResult(status: .exited(1), errors: Array("no pooler".utf8)))
        case .done, .slow, .cutHalf, .cutAfter, .hangs: break
        }
        let isHeld = world.look { world -> Bool? in
            guard world.controllers[number]?.isAlive == true, world.logsInto(node) else {
                return nil
            }
            guard world.waiting[node] == nil else { return false }
            world.tell("clients on \(node) wait")
            world.waiting[node] = WaitingClients(
                controller: number, heardAt: world.now, leader: world.startOfLeader,
                since: world.now)
            return true
        }
        guard let isHeld else { throw .unreachable("no route to host") }
        guard isHeld else {
            return .ended(CommandResult(status: .exited(1), errors: Array("they wait".utf8)))
        }
        let held = HeldClients(node: node, controller: self)
        switch fate {
        case .slow(let delay) where delay < limit: await world.time.sleep(for: delay)
        case .slow, .hangs:
            await world.time.sleep(for: limit)
            await held.release()
            throw .unknownOutcome("no answer within its limit")
        case .cutHalf, .cutAfter:
            await held.release()
            throw .unknownOutcome("connection lost")
        default: break
        }
        return .held(held)
    }
}

private struct HeldClients: HeldNode {
    let node: NodeName
    let controller: Controller
    var firstLine: String { LockCommands.held }

    func isAlive() async -> Bool {
        controller.world.look { $0.waiting[node]?.controller == controller.number }
    }

    func release() async {
        controller.world.look { $0.waiting[node]?.isLetGo = true }
        for _ in 0..<25 where await isAlive() {
            await controller.world.time.sleep(for: World.tick)
        }
    }
}
