@testable import Adapters
@testable import Core
import Foundation
@testable import LibSSH2
import TestSSHServer
import TestProcesses
import TestWebServer
import Testing

/// One that sent without end held the thread of all connections, and its memory grew.
@Suite(
    "A server that is rude costs the others nothing",
    .needsSSHServer, .ownThreads,
    .timeLimit(.minutes(15)))
struct RudeServerTests {
    private let server: SSHServer
    private let look = Query(Script("echo in", limit: .seconds(60)))

    init() throws { server = try SSHServer() }

    private func node(_ rude: RudeServer, limit: Duration) -> Node {
        server.node("rude") {
            $0.port = rude.port
            $0.fingerprint = rude.fingerprint
            $0.connectTimeout = limit
        }
    }

    /// So small that a flood is over soon.
    private var limits: SSHLimits {
        var limits = SSHLimits()
        limits.unasked = 1 << 20
        limits.output = 1 << 20
        return limits
    }

    private func expectAnswers(_ nodes: SSHNodes, from name: NodeName = "one") async throws {
        for _ in 0..<3 {
            #expect(try await nodes.ask(look, on: name).output == Array("in\n".utf8))
        }
    }

    @Test(
        "it is given up within its limits at every stage, and the others answer meanwhile",
        arguments: RudeServer.Stage.allCases, RudeServer.Manner.allCases)
    func givenUp(stage: RudeServer.Stage, manner: RudeServer.Manner) async throws {
        let rude = try RudeServer(stage, manner)
        // Where the bytes are what is noticed, nobody waits for the end of the time.
        let limit = Duration.seconds([.flood, .crumbs].contains(manner) ? 60 : 2)
        let nodes = SSHNodes(
            [server.node(), node(rude, limit: limit)], as: server.user(), limits: limits)
        async let refused = #expect(throws: NoAnswer.self) {
            try await nodes.ask(Query(Script("true", limit: limit)), on: "rude")
        }
        try await expectAnswers(nodes)
        let text = await refused?.text ?? ""
        await nodes.shutdown()
        #expect(text.hasPrefix("rude"), "\(text)")
        switch (manner, stage) {
        case (.flood, .output), (.flood, .errors), (.crumbs, .output), (.crumbs, .errors):
            #expect(text == "rude: the command wrote more than 1 MiB, and the rest was not read")
        case (.flood, _), (.crumbs, _):
            #expect(
                text.contains("sent an endless stream of data, so the connection was closed"),
                "\(text)")
        case (.dribble, _), (.silence, _): #expect(text.contains("within 2 s"), "\(text)")
        case (.hangup, _): #expect(!text.contains("6 times"), "all tries have one limit: \(text)")
        }
    }

    @Test(
        "the others have their answers while it is still waited for",
        arguments: RudeServer.Stage.allCases, [RudeServer.Manner.dribble, .silence])
    func order(stage: RudeServer.Stage, manner: RudeServer.Manner) async throws {
        let rude = try RudeServer(stage, manner)
        let hour = Duration.seconds(3600)
        let nodes = SSHNodes([server.node(), node(rude, limit: hour)], as: server.user())
        async let refused = #expect(throws: NoAnswer.self) {
            try await nodes.ask(Query(Script("true", limit: hour)), on: "rude")
        }
        try until("it is rude") { rude.isReached }
        try await expectAnswers(nodes)
        await nodes.shutdown()
        #expect(await refused != nil)
    }

    /// What the manifest says of a node does not hold for its jump host.
    private func configureJumps() throws {
        try server.place.write(
            "config",
            "UserKnownHostsFile \(server.place.path)/known_hosts\n"
                + "IdentityFile \(server.place.path)/id_ed25519\nUser \(testUser)\n")
    }

    @Test(
        "a rude jump host costs only who is behind it", arguments: RudeServer.Manner.allCases)
    func rudeJump(manner: RudeServer.Manner) async throws {
        let rude = try RudeServer(.channel, manner)
        try configureJumps()
        try server.place.append("known_hosts", rude.knownHost)
        let behind = server.node("behind") {
            $0.jump = "127.0.0.1:\(rude.port)"
            $0.connectTimeout = .seconds(2)
        }
        let nodes = SSHNodes([server.node(), behind], as: server.user(), limits: limits)
        async let refused = #expect(throws: NoAnswer.self) {
            try await nodes.ask(look, on: "behind")
        }
        try await expectAnswers(nodes)
        #expect(await refused != nil)
        await nodes.shutdown()
    }

    @Test(
        "a jump host that two share goes on for the other one",
        arguments: [RudeServer.Stage.greeting, .channel, .output],
        [RudeServer.Manner.flood, .silence])
    func behindJump(stage: RudeServer.Stage, manner: RudeServer.Manner) async throws {
        let rude = try RudeServer(stage, manner)
        try configureJumps()
        let seconds = manner == .flood ? 60 : 2
        // Nodes share a jump host's connection only if its timeout is the same for both.
        try server.place.append(
            "config",
            "Host gate\n HostName 127.0.0.1\n Port \(server.port)\n ConnectTimeout 60\n"
                + "Host 127.0.0.1\n ConnectTimeout \(seconds)\n")
        let healthy = server.node { $0.jump = "gate" }
        var other = node(rude, limit: SSHSettings.usualTimeout)
        other.ssh.jump = "gate"
        let user = server.user()
        try #require(try user.route(to: healthy).first == user.route(to: other).first)
        // The jump host may fill the 2 MiB window of a channel that nobody reads any more.
        var limits = limits
        limits.unasked = 4 << 20
        let nodes = SSHNodes([healthy, other], as: user, limits: limits)
        async let refused = #expect(throws: NoAnswer.self) {
            try await nodes.ask(Query(Script("true", limit: .seconds(seconds))), on: "rude")
        }
        try await expectAnswers(nodes)
        #expect(await refused?.text.hasPrefix("rude") == true)
        try await expectAnswers(nodes)
        await nodes.shutdown()
    }

    @Test("a tunnel through a jump host that was just lost is closed instead of timing out")
    func lostJump() async throws {
        let hop = try #require(try server.user().route(to: server.node()).last)
        let connection = try await SSHDialer(hop: hop).open(over: nil)
        await connection.close()
        let pair = try Descriptor.Pair()
        await connection.forward(pair.far, to: "127.0.0.1", port: server.port, limit: .seconds(60))
        var received: [UInt8] = []
        #expect(pair.near.read(appendingTo: &received, atMost: 1) == .ended)
        withExtendedLifetime(pair) {}
    }

    @Test("a server that completes no connection is given up")
    func neverConnects() async throws {
        let web = try TestWebServer()
        let silent = server.node("rude") {
            $0.port = web.silentPort
            $0.connectTimeout = .seconds(1)
        }
        let nodes = SSHNodes([server.node(), silent], as: server.user())
        async let refused = #expect(throws: NoAnswer.self) { try await nodes.ask(look, on: "rude") }
        try await expectAnswers(nodes)
        #expect(
            await refused?.text
                == "rude (\(testUser)@127.0.0.1 port \(web.silentPort)): the connection"
                + " timed out after 1 s. Check the address, that the server is up and that no"
                + " firewall blocks the port")
        await nodes.shutdown()
    }

    @Test("a name that nobody answers for is given up, although its thread cannot be stopped")
    func endlessLookUp() async {
        let end = DispatchSemaphore(value: 0)
        let answer = await BlockingWork.shared.run(for: .milliseconds(20)) {
            end.wait()
            return 7
        }
        #expect(answer == nil)
        end.signal()
        #expect(await BlockingWork.shared.run(for: .seconds(300)) { 7 } == 7)
    }

    @Test("a server that sends more than is taken, after the login too, is hung up on")
    func unasked() async throws {
        let web = try RudeServer(.greeting, .flood)
        let hop = try #require(try server.user().route(to: server.node()).last)
        var limits = SSHLimits()
        limits.unasked = 512 << 10
        let connection = try await SSHDialer(hop: hop, limits: limits).open(over: nil)
        let path = server.place.path
        async let failure = #expect(throws: ExecutionFailure.self) {
            try await connection.execute("echo > \(path)/runs; sleep 60", limit: .seconds(300))
        }
        try until("the command runs") { !server.place.text("runs").isEmpty }
        // Nobody reads at our end of it. What it gets comes in while the answer of another is read.
        let pair = try Descriptor.Pair()
        await connection.forward(pair.far, to: "127.0.0.1", port: web.port, limit: .seconds(60))
        #expect(await failure?.error == .flooded)
        withExtendedLifetime(pair) {}
    }

    @Test("commands that run at once share one budget of output, and the loudest is given up")
    func sharedOutput() async throws {
        var limits = SSHLimits()
        limits.output = 4 << 20
        let nodes = SSHNodes([server.node()], as: server.user(), limits: limits)
        func write(_ bytes: Int) -> Query {
            Query(Script("head -c \(bytes) /dev/zero; sleep 3", limit: .seconds(60)))
        }
        async let small = nodes.ask(write(1 << 20), on: "one")
        await #expect(
            throws: NoAnswer.unknownOutcome(
                "one: the command wrote more than 4 MiB, and the rest was not read")
        ) { try await nodes.ask(write(64 << 20), on: "one") }
        #expect(try await small.output.count == 1 << 20)
        await nodes.shutdown()
    }

    @Test(
        "a connection that takes no new work ends with its last command, whatever the server does")
    func retired() async throws {
        let rude = try RudeServer(.channel, .silence)
        let hop = try #require(
            try server.user().route(to: node(rude, limit: .seconds(60))).last)
        let connection = try await SSHDialer(hop: hop).open(over: nil)
        await #expect(throws: ExecutionFailure.self) {
            try await connection.execute("true", limit: .milliseconds(50))
        }
        #expect(await !connection.isUsable)
        #expect(await connection.failure == nil)
        await connection.retire()
        #expect(await connection.failure == .closed)
    }

    @Test("a person may take longer to let the agent sign than the server may take to answer")
    func slowSignature() async throws {
        let socket = "\(server.place.path)/agent"
        let agent = try Running(["/usr/bin/ssh-agent", "-D", "-a", socket])
        try until("the agent listens") { connectedSocket(to: socket).map { close($0) } != nil }
        try run(
            ["/usr/bin/ssh-add", "-q", "\(server.place.path)/id_ed25519"],
            environment: ["SSH_AUTH_SOCK": socket])
        let key = try #require(try await SSHAgent(path: socket).keys().first)
        let hop = try #require(try server.user().route(to: server.node()).last)
        let connection = SSHConnection(limits: SSHLimits())
        let address = try #require(
            try await SocketAddress.resolve(
                "127.0.0.1", port: hop.settings.port, family: AF_INET, limit: .seconds(60)
            ).first)
        _ = try await connection.connect(to: address, hostKeys: [], limit: .seconds(60))
        let limit = Duration.seconds(30)
        try await connection.authenticate(
            user: testUser,
            with: .signer(publicKey: key.publicKey) { data in
                try? await Task.sleep(for: limit + .milliseconds(100))
                return await SSHAgent(path: socket).sign(data, with: key.publicKey, flags: 0)
            }, limit: limit)
        #expect(await connection.isUsable)
        await connection.close()
        withExtendedLifetime(agent) {}
    }
}
