import Adapters
@testable import Core
import Foundation
import Synchronization
import TestWebServer
import TestProcesses
import Testing

/// Tunnels that lead to a socket of this machine, and count how often they were asked for.
private final class LocalTunnels: WebTunnels {
    private let path: String?
    private let login: Duration
    let asked = Mutex<[String]>([])

    /// - Parameter path: `nil` for a node that SSH does not reach.
    init(path: String?, login: Duration = .zero) { (self.path, self.login) = (path, login) }

    func loginTime(of _: NodeName) -> Duration { login }

    func tunnel(
        to host: String, port: UInt16, on node: NodeName
    ) async throws(NoAnswer) -> String {
        asked.withLock { $0.append("\(node) \(host):\(port)") }
        guard let path else {
            throw .unreachable("\(node): connection refused by sshd")
        }
        return path
    }
}

@Suite("Web requests, each through its node's tunnel", .needs("python3"), .ownThreads)
struct WebRequestsTests {
    private let server: TestWebServer
    private let tunnels: LocalTunnels
    private let web: WebRequests

    init() throws {
        server = try TestWebServer()
        tunnels = LocalTunnels(path: server.socket)
        web = try WebRequests(tunnels: tunnels)
    }

    private func address(_ path: String, host: String = "127.0.0.1") -> WebAddress {
        WebAddress(node: "one", host: host, port: server.port, path: path)
    }

    private func failure(
        _ address: WebAddress, method: WebRequest.Method = .get, web other: WebRequests? = nil,
        limit: Duration = .seconds(30)
    ) async -> NoAnswer? {
        do throws(NoAnswer) {
            _ = try await (other ?? web).send(
                WebRequest(method: method, address: address), limit: limit)
            return nil
        } catch {
            return error
        }
    }

    private func seen() async throws -> [TestWebServer.Request] {
        let answer = try await web.get(address("/seen"), limit: .seconds(30))
        return try JSONDecoder().decode([TestWebServer.Request].self, from: Data(answer.body))
    }

    @Test("no request goes over the network by itself, though the port answers there (S14)")
    func neverDirectly() async throws {
        let web = try WebRequests(tunnels: LocalTunnels(path: nil))
        for method in [WebRequest.Method.get, .post, .patch] {
            #expect(
                await failure(address("/status/200"), method: method, web: web)
                    == .unreachable("one: connection refused by sshd"))
        }
        #expect(try await seen().isEmpty)
    }

    @Test("a request that only reads gets more time if its server is far away")
    func distance() async throws {
        let (place, limit) = (address("/hang"), Duration.milliseconds(10))
        let tunnels = LocalTunnels(path: server.socket, login: .milliseconds(100))
        let far = try WebRequests(tunnels: tunnels)
        let reading = await #expect(throws: NoAnswer.self) {
            try await far.get(place, limit: limit)
        }
        #expect(reading?.text.contains("within 210 ms") == true)
        let change = await failure(place, method: .post, web: far, limit: limit)
        #expect(change?.text.contains("within 10 ms") == true)
    }

    @Test("the tunnel leads to the port as the node reaches it; every status is an answer")
    func answers() async throws {
        let place = address("/status/503", host: "172.18.0.4")
        #expect(
            try await web.get(place, limit: .seconds(30))
                == WebAnswer(status: 503, body: Array("status 503".utf8), date: 784_111_777))
        #expect(tunnels.asked.withLock { $0 } == ["one 172.18.0.4:\(server.port)"])
    }

    @Test("a change carries its body, and the login where its place asks for one")
    func sends() async throws {
        let body = JSONValue.object(["leader": .string("pg-1"), "candidate": .null])
        for login in [nil, PatroniLogin(user: "patroni", password: Secret("it's: äé"))] {
            let answer = try await web.send(
                WebRequest(method: .post, address: address("/echo"), body: body, login: login),
                limit: .seconds(30))
            #expect(answer.status == 200)
        }
        let seen = try await seen()
        #expect(seen.map(\.method) == ["POST", "POST"])
        #expect(
            seen.map(\.body) == Array(repeating: #"{"candidate":null,"leader":"pg-1"}"#, count: 2))
        #expect(seen.map(\.type) == ["application/json", "application/json"])
        let encoded = Data("patroni:it's: äé".utf8).base64EncodedString()
        #expect(seen.map(\.authorization) == [nil, "Basic \(encoded)"])
    }

    @Test(
        "a request that was sent is never sent again (S3)",
        arguments: ["/hang", "/half-then-close", "/close", "/garbage"],
        [WebRequest.Method.post, .patch, .get])
    func sentOnce(path: String, method: WebRequest.Method) async throws {
        let limit: Duration = .seconds(path == "/hang" ? 2 : 30)
        let failure = await failure(address(path), method: method, limit: limit)
        guard case .unknownOutcome = failure else {
            Issue.record("\(failure.debugDescription)")
            return
        }
        #expect(try await seen().map(\.path) == [path])
    }

    @Test("a tunnel that leads nowhere leaves a change's outcome unknown")
    func tunnelCloses() async {
        #expect(
            await failure(address("/close"), method: .post)
                == .unknownOutcome(
                    "nothing is listening on that port, or the connection was closed"))
    }

    @Test("etcd's reading POSTs keep their connection")
    func queries() async throws {
        for _ in 0..<2 {
            let answer = try await web.get(address(Pages.etcdMembers.path), limit: .seconds(30))
            #expect(answer.body == Array("{}".utf8))
        }
        let seen = try await seen()
        #expect(seen.map(\.path) == [Pages.etcdMembers.path, Pages.etcdMembers.path])
        #expect(seen.map(\.body) == ["{}", "{}"])
        #expect(Set(seen.map(\.connection)).count == 1)
    }

    @Test("cancelling the task ends a request, and says whether it was sent")
    func cancellation() async throws {
        let task = Task { await failure(address("/hang"), method: .post) }
        try await until("the server has the request") { try await !seen().isEmpty }
        task.cancel()
        #expect(await task.value == .unknownOutcome("the request was cancelled"))
    }
}

@Suite("The machine's clock")
struct SystemClockTests {
    @Test("time goes forward, and a cancelled sleep returns early")
    func clock() async {
        let clock = SystemClock()
        let before = clock.now
        await clock.sleep(for: .milliseconds(2))
        #expect(clock.now - before >= .milliseconds(2))
        // Other tests may hold all threads for minutes.
        let sleeper = Task { await clock.sleep(for: .seconds(36_000)) }
        sleeper.cancel()
        await sleeper.value
        #expect(clock.now - before < .seconds(36_000))
    }
}
