import Adapters
@testable import Core
import Foundation
import TestSSHServer
import TestWebServer
import TestProcesses
import Testing

@Suite(
    "Web requests through a real sshd",
    .needsSSHServer, .ownThreads)
struct WebThroughSSHTests {
    private let server: SSHServer
    private let pages: TestWebServer
    private let nodes: SSHNodes
    private let web: WebRequests

    init() throws {
        server = try SSHServer()
        pages = try TestWebServer()
        nodes = SSHNodes([server.node()], as: server.user())
        web = try WebRequests(tunnels: nodes)
    }

    private func address(_ path: String, port: UInt16? = nil) -> WebAddress {
        WebAddress(node: "one", host: "127.0.0.1", port: port ?? pages.port, path: path)
    }

    private func failure(_ request: WebRequest) async -> NoAnswer? {
        do throws(NoAnswer) {
            _ = try await web.send(request, limit: .seconds(60))
            return nil
        } catch {
            return error
        }
    }

    @Test("a hundred requests side by side each get their own answer")
    func many() async throws {
        struct Outcome {
            var asked: Int
            var body: String
        }
        let outcomes = try await withThrowingTaskGroup(of: Outcome.self) { group in
            for status in 400..<500 {
                group.addTask { [web, place = address("/status/\(status)")] in
                    let answer = try await web.get(place, limit: .seconds(60))
                    return Outcome(
                        asked: status, body: String(decoding: answer.body, as: UTF8.self))
                }
            }
            return try await group.reduce(into: [Outcome]()) { $0.append($1) }
        }
        #expect(outcomes.count == 100)
        for outcome in outcomes { #expect(outcome.body == "status \(outcome.asked)") }
        await nodes.shutdown()
    }

    @Test("requests in a row share one channel")
    func keepAlive() async throws {
        for _ in 0..<3 { _ = try await web.get(address("/status/200"), limit: .seconds(60)) }
        let answer = try await web.get(address("/seen"), limit: .seconds(60))
        let seen = try JSONDecoder().decode([TestWebServer.Request].self, from: Data(answer.body))
        #expect(seen.map(\.connection) == [1, 1, 1])
        await nodes.shutdown()
    }

    @Test("a port that nobody listens on gives no answer instead of hanging")
    func refusedBehindTunnel() async {
        for method in [WebRequest.Method.get, .post] {
            let seen = await failure(
                WebRequest(method: method, address: address("/", port: pages.closedPort)))
            // On a busy machine the tunnel may be closed before the request is on its way.
            if case .unreachable = seen { continue }
            #expect(
                seen
                    == .unknownOutcome(
                        "nothing is listening on that port, or the connection was closed"))
        }
        await nodes.shutdown()
    }

    /// curl counts no part of it: it came in for as long as the request could last.
    @Test("an answer that is all wrapping ends with the tunnel's budget, not with the time")
    func endlessWrapping() async throws {
        #expect(
            await failure(WebRequest(method: .get, address: address("/endless-chunk")))
                == .unknownOutcome(
                    "nothing is listening on that port, or the connection was closed"))
        #expect(try await web.get(address("/status/200"), limit: .seconds(60)).status == 200)
        await nodes.shutdown()
    }

    @Test("an SSH that is not there is the reason, and nothing was sent")
    func noSSH() async throws {
        let gone = SSHNodes(
            [Node(name: "one", address: "127.0.0.1", ssh: SSHSettings(port: pages.closedPort))],
            as: server.user())
        let web = try WebRequests(tunnels: gone)
        do throws(NoAnswer) {
            _ = try await web.get(address("/"), limit: .seconds(60))
            Issue.record("it answered")
        } catch {
            guard case .unreachable(let text) = error else {
                Issue.record("\(error)")
                return
            }
            #expect(text.hasPrefix("one"), "\(text)")
        }
    }
}
