@testable import Core
import Synchronization
import Testing

@Suite("Acting under the lock")
struct LockedWorldTests {
    private let nodes = LockNodes()
    private let project = Project(name: "crm", directory: "/opt/crm")
    private let command = Command("pull spilo", Script("docker pull\n", limit: .seconds(600)))

    /// Answers as told, and keeps what was asked.
    private final class Recorder: NodeShell, WebClient {
        let performed = Mutex<[Command]>([])
        let asked = Mutex<[Query]>([])
        let failure: NoAnswer?
        let status: Int32
        init(failing failure: NoAnswer? = nil, answering status: Int32 = 0) {
            self.failure = failure
            self.status = status
        }
        func ask(_ query: Query, on node: NodeName) async throws(NoAnswer) -> CommandResult {
            asked.withLock { $0.append(query) }
            return CommandResult(status: .exited(status))
        }
        func perform(
            _ command: Command, on node: NodeName
        ) async throws(NoAnswer) -> CommandResult {
            performed.withLock { $0.append(command) }
            if let failure { throw failure }
            return CommandResult(status: .exited(status))
        }
        func get(_ url: WebAddress, limit: Duration) async throws(NoAnswer) -> WebAnswer {
            WebAnswer(status: 200, body: [])
        }
        func send(
            _ request: WebRequest, limit: Duration
        ) async throws(NoAnswer) -> WebAnswer { WebAnswer(status: 202, body: []) }
    }

    private func lock() async throws -> ClusterLock {
        try await ClusterLock.acquire(
            on: ["n-1", "n-2"], for: .test("a-1"), project: project, patience: .zero,
            holder: nodes, time: StepTime()
        ) { _ in }
    }

    private func world(_ recorder: Recorder, under lock: ClusterLock) -> LockedWorld {
        LockedWorld(shell: recorder, web: recorder, holder: nodes, lock: lock, project: project)
    }

    @Test("commands go out under the name of the apply")
    func named() async throws {
        let shell = Recorder()
        let locked = world(shell, under: try await lock())
        #expect(try await locked.perform(command, on: "n-1").succeeded)
        #expect(
            try shell.performed.withLock { $0 } == [command.underLock(of: "a-1", in: project)])
    }

    @Test("a controller that lost the lock of any node sends nothing more, by shell or by HTTP")
    func lost() async throws {
        let recorder = Recorder()
        let lock = try await lock()
        nodes.free("n-2")
        nodes.take("n-2", for: .test("b-1"))
        let locked = world(recorder, under: lock)
        await #expect(throws: NoAnswer.unreachable(NodeName("n-2").lockLost)) {
            _ = try await locked.perform(command, on: "n-1")
        }
        #expect(recorder.performed.withLock { $0 } == [])
        let place = WebAddress(node: "n-1", host: "127.0.0.1", port: 8008, path: "/switchover")
        await #expect(throws: NoAnswer.unreachable(NodeName("n-2").lockLost)) {
            _ = try await locked.send(
                WebRequest(method: .post, address: place), limit: .seconds(1))
        }
        await #expect(throws: NoAnswer.unreachable(NodeName("n-2").lockLost)) {
            _ = try await locked.hold(command, on: "n-1", beat: .seconds(1))
        }
        #expect(try await locked.get(place, limit: .seconds(1)).status == 200)
    }

    @Test("a node that was not locked is not changed")
    func unlocked() async throws {
        let shell = Recorder()
        let lock = try await lock()
        let locked = world(shell, under: lock)
        await #expect(
            throws: NoAnswer.unreachable(
                "this apply holds no lock on n-3, so it cannot make changes there")
        ) { _ = try await locked.perform(command, on: "n-3") }
        #expect(shell.performed.withLock { $0 } == [])
        // Requests did go there.
        let place = WebAddress(node: "n-3", host: "127.0.0.1", port: 8008, path: "/restart")
        await #expect(
            throws: NoAnswer.unreachable(
                "this apply holds no lock on n-3, so it cannot make changes there")
        ) {
            _ = try await locked.send(WebRequest(method: .post, address: place), limit: .seconds(1))
        }
    }

    @Test("the end of a command whose answer was lost is awaited before its outcome is looked at")
    func awaited() async throws {
        let shell = Recorder(failing: .unknownOutcome("n-1: the connection was lost"))
        let locked = world(shell, under: try await lock())
        await #expect(
            throws: NoAnswer.unknownOutcome(
                "n-1: the connection was lost; the command has since ended")
        ) { _ = try await locked.perform(command, on: "n-1") }
        let end = Command.awaitEnd(in: project, on: "n-1", limit: .seconds(60))
        #expect(try shell.asked.withLock { $0 } == [Query(end.script.get())])
    }

    @Test("a command that may still run is said to")
    func stillRunning() async throws {
        let shell = Recorder(failing: .unknownOutcome("n-1: no answer"), answering: 1)
        let locked = world(shell, under: try await lock())
        await #expect(
            throws: NoAnswer.unknownOutcome(
                "n-1: no answer; the command may still be running on the server")
        ) { _ = try await locked.perform(command, on: "n-1") }
    }

    @Test("what never started is not awaited")
    func unreachable() async throws {
        let shell = Recorder(failing: .unreachable("n-1: no route"))
        let locked = world(shell, under: try await lock())
        await #expect(throws: NoAnswer.unreachable("n-1: no route")) {
            _ = try await locked.perform(command, on: "n-1")
        }
        #expect(shell.asked.withLock { $0 } == [])
    }
}
