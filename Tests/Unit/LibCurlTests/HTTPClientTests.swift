import Foundation
@testable import LibCurl
import TestWebServer
import TestProcesses
import Testing

@Suite("HTTP over libcurl, against a real server", .needs("python3"), .ownThreads)
struct HTTPClientTests {
    private let server: TestWebServer
    private let client: HTTPClient

    init() throws {
        server = try TestWebServer()
        client = try HTTPClient()
    }

    private func request(
        _ path: String, method: String = "GET", port: UInt16? = nil, body: String? = nil,
        limit: Duration = .seconds(30)
    ) -> HTTPRequest {
        HTTPRequest(
            method: method, url: "http://127.0.0.1:\(port ?? server.port)\(path)",
            body: body.map { Array($0.utf8) }, limit: limit, isRepeatable: method == "GET")
    }

    private func failure(_ request: HTTPRequest) async -> HTTPFailure? {
        do throws(HTTPFailure) {
            _ = try await client.perform(request)
            return nil
        } catch {
            return error
        }
    }

    private func seen() async throws -> [TestWebServer.Request] {
        let answer = try await client.perform(request("/seen"))
        return try JSONDecoder().decode([TestWebServer.Request].self, from: Data(answer.body))
    }

    @Test("every status is an answer, with its body and the server's time", arguments: [200, 503])
    func statuses(status: Int) async throws {
        let answer = try await client.perform(request("/status/\(status)"))
        #expect(
            answer
                == HTTPAnswer(
                    status: status, body: Array("status \(status)".utf8), date: 784_111_777))
    }

    @Test("a date that cannot be read is no date")
    func badDate() async throws {
        #expect(try await client.perform(request("/bad-date")).date == nil)
    }

    @Test("a redirect is an answer and is not followed")
    func redirect() async throws {
        #expect(try await client.perform(request("/redirect")).status == 302)
        #expect(try await seen().map(\.path) == ["/redirect"])
    }

    @Test("a body goes out as JSON with its method; none says that its length is 0")
    func bodies() async throws {
        _ = try await client.perform(request("/echo", method: "PATCH", body: "{\"ttl\":30}"))
        _ = try await client.perform(request("/echo", method: "POST"))
        let seen = try await seen()
        #expect(seen.map(\.method) == ["PATCH", "POST"])
        #expect(seen.map(\.body) == ["{\"ttl\":30}", ""])
        #expect(seen.map(\.type) == ["application/json", ""])
        #expect(seen.map(\.length) == ["10", "0"])
    }

    @Test("a unix socket leads to the server, whatever host the URL names")
    func unixSocket() async throws {
        let answer = try await client.perform(
            HTTPRequest(
                url: "http://10.9.8.7:8008/echo", unixSocket: server.socket, limit: .seconds(30)))
        #expect(String(decoding: answer.body, as: UTF8.self).contains("10.9.8.7:8008"))
    }

    @Test("a refused port and a missing socket sent nothing")
    func refused() async throws {
        #expect(
            await failure(request("/", port: server.closedPort))
                == HTTPFailure(wasSent: false, text: "connection refused"))
        let missing = await failure(
            HTTPRequest(
                url: "http://x/", unixSocket: server.socket + "-missing", limit: .seconds(30)))
        #expect(
            missing
                == HTTPFailure(wasSent: false, text: "there is no such socket"))
    }

    @Test("a name without an address sent nothing")
    func unknownName() async {
        let failure = await failure(
            HTTPRequest(url: "http://no-such-host.invalid/", limit: .seconds(30)))
        let words = ["Could not resolve host", "no connection within"]
        #expect(words.contains { failure?.text.hasPrefix($0) == true }, "\(failure?.text ?? "")")
        #expect(failure?.wasSent == false)
    }

    @Test("a server that never completes the connection is given up after the limit")
    func neverConnects() async {
        let failure = await failure(
            request("/", port: server.silentPort, limit: .milliseconds(50)))
        #expect(
            failure
                == HTTPFailure(wasSent: false, text: "no connection within 50 ms"))
    }

    @Test(
        "silence and loss after the request was sent leave its outcome unknown",
        arguments: [
            ("/hang", "no complete response within 2000 ms"),
            ("/half-then-hang", "no complete response within 2000 ms"),
            ("/dribble", "no complete response within 2000 ms"),
            ("/half-then-close", "nothing is listening on that port, or the connection was closed"),
            ("/close", "nothing is listening on that port, or the connection was closed"),
            ("/garbage", "the response is not HTTP"),
        ])
    func lostAnswers(path: String, text: String) async {
        // The request has to be out by then, on a busy machine too.
        let limit: Duration = .seconds(text.contains("2000 ms") ? 2 : 30)
        for method in ["GET", "POST"] {
            let failure = await failure(request(path, method: method, limit: limit))
            #expect(failure == HTTPFailure(wasSent: true, text: text))
        }
    }

    @Test("a body larger than the limit ends the transfer instead of filling the memory")
    func hugeBody() async {
        let failure = await failure(request("/huge"))
        #expect(failure?.text == "the response is larger than 16384 KiB")
    }

    @Test(
        "so does a header without end, wherever it stands",
        arguments: ["/endless-header", "/endless-line", "/endless-hints", "/endless-trailer"])
    func endlessHeader(path: String) async {
        let failure = await failure(request(path))
        #expect(failure?.text == "the response header is larger than 100 KiB")
    }

    @Test("what follows an answer is not taken for the next one")
    func trailingAnswer() async throws {
        for _ in 0..<3 {
            let answer = try await client.perform(request("/two-answers"))
            #expect(answer.body == Array("first".utf8))
            #expect(
                try await client.perform(request("/status/200")).body == Array("status 200".utf8))
        }
    }

    @Test("answers come while others flood, dribble or stay out")
    func besideOthers() async throws {
        let paths = ["/endless-chunk", "/dribble", "/hang", "/half-then-hang"]
        let others = paths.map { path in
            Task { await failure(request(path, limit: .seconds(3600))) }
        }
        try await until("the server has the requests") { try await seen().count == paths.count }
        #expect(try await client.perform(request("/status/200")).status == 200)
        for other in others { other.cancel() }
        for other in others { #expect(await other.value != nil) }
    }

    @Test("requests to one place share a connection; a mutating one has its own")
    func keepAlive() async throws {
        for _ in 0..<3 { _ = try await client.perform(request("/status/200")) }
        _ = try await client.perform(request("/echo", method: "POST"))
        #expect(try await seen().map(\.connection) == [1, 1, 1, 2])
    }

    @Test("a POST that only asks keeps its connection")
    func repeatablePost() async throws {
        var ask = request("/echo", method: "POST", body: "{}")
        ask.isRepeatable = true
        _ = try await client.perform(ask)
        _ = try await client.perform(ask)
        #expect(try await seen().map(\.connection) == [1, 1])
    }

    @Test("a mutating request is never repeated behind our back on a dead connection")
    func deadConnection() async throws {
        _ = try await client.perform(request("/first-only"))
        // Its connection is kept, and the server ends it at the next request: curl repeats a GET.
        _ = try await client.perform(request("/first-only"))
        _ = try await client.perform(request("/first-only", method: "POST"))
        let seen = try await seen()
        #expect(seen.map(\.method) == ["GET", "GET", "GET", "POST"])
        #expect(Set(seen.map(\.connection)).count == 3)
    }

    @Test("cancelling the task ends the transfer at once and leaves the client usable")
    func cancellation() async throws {
        let task = Task { await failure(request("/hang")) }
        try await until("the server has the request") { try await !seen().isEmpty }
        task.cancel()
        #expect(
            await task.value
                == HTTPFailure(wasSent: true, text: "the request was cancelled"))
        let never = Task { await failure(request("/hang")) }
        never.cancel()
        #expect(await never.value?.text == "the request was cancelled")
        #expect(try await client.perform(request("/status/200")).status == 200)
    }

    @Test("a hundred requests side by side all get their own answer")
    func manyAtOnce() async throws {
        struct Outcome {
            var asked: Int
            var body: String
        }
        let outcomes = try await withThrowingTaskGroup(of: Outcome.self) { group in
            for status in 400..<500 {
                group.addTask { [client, request = request("/status/\(status)")] in
                    let answer = try await client.perform(request)
                    let body = String(decoding: answer.body, as: UTF8.self)
                    return Outcome(asked: status, body: body)
                }
            }
            return try await group.reduce(into: [Outcome]()) { $0.append($1) }
        }
        #expect(outcomes.count == 100)
        for outcome in outcomes { #expect(outcome.body == "status \(outcome.asked)") }
    }

    @Test("a client that goes away ends its thread")
    func goesAway() async throws {
        var client: HTTPClient? = try HTTPClient()
        // The thread keeps it until it ends.
        weak var loop: TransferLoop?
        loop = client?.loop
        #expect(try await client?.perform(request("/status/200")).status == 200)
        client = nil
        try until("the thread has ended") { loop == nil }
    }
}
