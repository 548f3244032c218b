@testable import Adapters
@testable import Core
import Foundation
import LibSSH2
import TestSSHServer
import TestProcesses
import Testing

@Suite(.needsSSHServer, .ownThreads)
struct SSHReachTests {
    private let server: SSHServer

    init() throws { server = try SSHServer() }

    private func ask(_ list: [Node], user: SSHUser? = nil) async throws -> String {
        let nodes = SSHNodes(list, as: user ?? server.user())
        do {
            let result = try await nodes.ask(
                Query(Script("echo in", limit: .seconds(30))), on: "one")
            await nodes.shutdown()
            return String(decoding: result.output, as: UTF8.self)
        } catch {
            await nodes.shutdown()
            throw error
        }
    }

    @Test("an OpenSSH configuration that somebody else could have written is refused, as ssh does")
    func exposedConfiguration() async throws {
        let place = try Scratch()
        try place.write("more", "Host one\n HostName 192.0.2.7\n")
        try place.write("config", "Include \(place.path)/more\n")
        for name in ["config", "more"] {
            try run(["/bin/chmod", "666", "\(place.path)/\(name)"])
            let nodes = SSHNodes([Node(name: "one", address: "one")], as: place.user())
            await #expect(
                throws: NoAnswer.unreachable(
                    "one: the OpenSSH configuration cannot be used: \(place.path)/\(name): is"
                        + " writable by other users, so it is ignored; ssh refuses it, too. Run:"
                        + " chmod go-w \(place.path)/\(name)")
            ) { try await nodes.ask(Query(Script("true", limit: .seconds(9))), on: "one") }
            await nodes.shutdown()
            try run(["/bin/chmod", "644", "\(place.path)/\(name)"])
        }
    }

    @Test("a refused connection names the server and what to check")
    func refused() async throws {
        let port = try freePort()
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(port)): cannot connect: Connection refused. Check that "
                    + "the server is up, that sshd listens on that port and that no firewall blocks it"
            )
        ) { try await ask([server.node { $0.port = port }]) }
    }

    @Test("a server that accepts and then says nothing does not hang us")
    func silent() async throws {
        let listener = try TCPListener()
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(listener.port)): the port is open, but no SSH banner"
                    + " or host key arrived within 1 s. Check the port, and sshd on the server (overload, "
                    + "MaxStartups)")
        ) {
            try await ask([
                server.node {
                    $0.port = listener.port
                    $0.connectTimeout = .seconds(1)
                }
            ])
        }
    }

    @Test("a server that went away holds up no later look for as long as a first login may take")
    func goneAway() async throws {
        let nodes = SSHNodes(
            [server.node { $0.connectTimeout = .seconds(3600) }], as: server.user())
        let look = Query(Script("echo in", limit: .seconds(30)))
        _ = try await nodes.ask(look, on: "one")
        // The kernel goes on accepting for it; the session at hand ends.
        kill(server.id, SIGSTOP)
        defer { kill(server.id, SIGCONT) }
        _ = try? await nodes.ask(Query(Script("kill -9 $PPID", limit: .seconds(30))), on: "one")
        do throws(NoAnswer) {
            _ = try await nodes.ask(look, on: "one")
            Issue.record("a stopped server answered")
        } catch {
            guard case .unreachable(let text) = error else { throw error }
            #expect(
                text.hasPrefix(
                    "one (\(testUser)@127.0.0.1 port \(server.port)): the port is open, but no SSH"
                        + " banner or host key arrived within "))
        }
        await nodes.shutdown()
    }

    @Test("a name that does not resolve is told from a server that is down")
    func unresolved() async throws {
        var node = server.node()
        node.address = "nowhere.invalid"
        let failure = await #expect(throws: NoAnswer.self) { try await ask([node]) }
        let start =
            "one (\(testUser)@nowhere.invalid port \(server.port)): the name nowhere.invalid cannot be "
            + "resolved: "
        // Between them is the name service's own reason, which is another one where it is silent.
        #expect(failure?.text.hasPrefix(start) == true)
        #expect(
            failure?.text.hasSuffix(
                ". Check the node's address in the manifest, and DNS on this machine") == true)
    }

    @Test("an IPv6 address is reached as well")
    func version6() async throws {
        var node = server.node()
        node.address = "::1"
        try server.place.append(
            "known_hosts", "[::1]:\(server.port) \(server.place.text("host_ed25519.pub"))")
        #expect(try await ask([node]) == "in\n")
    }

    @Test("a jump host, and one behind another, carry the connection")
    func jump() async throws {
        let inner = try SSHServer()
        let middle = try SSHServer()
        // The jump hosts' keys and settings come from the configuration.
        try server.place.write(
            "config",
            """
            Host first
              HostName 127.0.0.1
              Port \(server.port)
              IdentityFile \(server.place.path)/id_ed25519
              UserKnownHostsFile \(server.place.path)/known_hosts
            Host second
              HostName 127.0.0.1
              Port \(middle.port)
              IdentityFile \(middle.place.path)/id_ed25519
              UserKnownHostsFile \(middle.place.path)/known_hosts
            """)
        for jump in ["first", "\(testUser)@first,second"] {
            let node = inner.node { $0.jump = jump }
            #expect(try await ask([node]) == "in\n")
        }
    }

    @Test("a node that its jump host cannot reach is not taken for a dead jump host")
    func jumpToNowhere() async throws {
        let port = try freePort()
        let node = server.node {
            $0.jump = "127.0.0.1:\(server.port)"
            $0.port = port
        }
        try server.place.write(
            "config",
            "UserKnownHostsFile \(server.place.path)/known_hosts\n"
                + "IdentityFile \(server.place.path)/id_ed25519\nUser \(testUser)\n")
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(port)): the jump host cannot reach the server, or the server closed the "
                    + "connection before the key exchange. Check that sshd runs on that port and "
                    + "does not refuse the jump host (firewall)")
        ) { try await ask([node]) }
    }

    @Test("a jump host whose key is unknown is refused too")
    func jumpUnknown() async throws {
        let inner = try SSHServer()
        try server.place.write(
            "config",
            "Host first\n HostName 127.0.0.1\n Port \(server.port)\n User \(testUser)\n"
                + " UserKnownHostsFile \(server.place.path)/none\n")
        let fingerprint = try server.place.fingerprint("host_ed25519.pub")
        let key = server.place.text("host_ed25519.pub").split(separator: " ")[1]
        await #expect(
            throws: NoAnswer.unreachable(
                "jump host first (\(testUser)@127.0.0.1 port \(server.port)): its host key is not known, "
                    + "so nothing was sent to it. Presented: ssh-ed25519 \(fingerprint). Expected: a "
                    + "key for [127.0.0.1]:\(server.port) in \(server.place.path)/none, "
                    + "/etc/ssh/ssh_known_hosts, /etc/ssh/ssh_known_hosts2. Compare with "
                    + "`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the server's console, "
                    + "then add it: `echo '[127.0.0.1]:\(server.port) ssh-ed25519 \(key)' >> "
                    + "\(server.place.path)/none`")
        ) { try await ask([inner.node { $0.jump = "first" }]) }
    }

    @Test("a server that drops logins when many start at once is asked again")
    func maxStartups() async throws {
        let busy = try SSHServer(["MaxStartups 2:100:2"])
        var list: [Node] = []
        for index in 0..<4 { list.append(busy.node(NodeName("n\(index)"))) }
        let nodes = SSHNodes(list, as: busy.user())
        try await withThrowingTaskGroup(of: Void.self) { group in
            for node in list {
                group.addTask {
                    let result = try await nodes.ask(
                        Query(Script("echo in", limit: .seconds(30))), on: node.name)
                    #expect(result.output == Array("in\n".utf8))
                }
            }
            try await group.waitForAll()
        }
        await nodes.shutdown()
    }

    @Test("a server that allows fewer channels than usual makes commands wait, not fail")
    func maxSessions() async throws {
        let narrow = try SSHServer(["MaxSessions 2"])
        let nodes = SSHNodes([narrow.node()], as: narrow.user())
        try await withThrowingTaskGroup(of: Void.self) { group in
            for index in 0..<10 {
                group.addTask {
                    let result = try await nodes.ask(
                        Query(Script("sleep 0.05; echo \(index)", limit: .seconds(30))), on: "one")
                    #expect(result.output == Array("\(index)\n".utf8))
                }
            }
            try await group.waitForAll()
        }
        await nodes.shutdown()
    }

    @Test("a short command must not wait for long ones, such as pulls")
    func room() async throws {
        let server = try SSHServer()
        let nodes = SSHNodes([server.node()], as: server.user())
        let gate = "\(server.place.path)/gate"
        let wait = Script("until [ -e '\(gate)' ]; do sleep 0.1; done", limit: .seconds(600))
        try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 0..<12 { group.addTask { _ = try await nodes.ask(Query(wait), on: "one") } }
            let short = Script("touch '\(gate)'", limit: .seconds(30))
            for _ in 0..<4 { group.addTask { _ = try await nodes.ask(Query(short), on: "one") } }
            try await group.waitForAll()
        }
        await nodes.shutdown()
    }

    @Test("long commands must start also where a server allows few, and the lock is held")
    func fewAndHeld() async throws {
        let narrow = try SSHServer(["MaxSessions 2"])
        let nodes = SSHNodes([narrow.node()], as: narrow.user())
        let lock = Command("lock", Script("echo locked; cat >/dev/null", limit: .seconds(30)))
        guard case .held(let held) = try await nodes.hold(lock, on: "one", beat: .seconds(10))
        else {
            Issue.record("the lock was not held")
            return
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 0..<3 {
                group.addTask {
                    let script = Script("sleep 0.1", limit: .seconds(600))
                    _ = try await nodes.ask(Query(script), on: "one")
                }
            }
            try await group.waitForAll()
        }
        await held.release()
        await nodes.shutdown()
    }

    @Test("the time of a command must not pass while it waits for others")
    func queue() async throws {
        let narrow = try SSHServer(["MaxSessions 1"])
        let nodes = SSHNodes([narrow.node()], as: narrow.user())
        let place = narrow.place
        let wait = "cd '\(place.path)'; echo yes >runs; until [ -e gate ]; do sleep 0.1; done"
        async let long = nodes.ask(Query(Script(wait, limit: .seconds(600))), on: "one")
        try until("the first one runs") { place.text("runs") == "yes\n" }
        async let short = nodes.ask(Query(Script("echo in", limit: .seconds(10))), on: "one")
        try await Task.sleep(for: .seconds(11))
        try place.write("gate", "")
        #expect(try await short.output == Array("in\n".utf8))
        #expect(try await long.status == .exited(0))
        await nodes.shutdown()
    }

    @Test("a connection on which nothing runs stays open, and one that the server ended is noticed")
    func idle() async throws {
        let server = try SSHServer()
        let hop = try #require(try server.user().route(to: server.node()).last)
        var limits = SSHLimits()
        limits.silence = .milliseconds(20)
        let connection = try await SSHDialer(hop: hop, limits: limits).open(over: nil)
        try await Task.sleep(for: .milliseconds(200))
        #expect(await connection.isUsable)
        try server.endSessions(with: SIGTERM)
        try await until("the end is noticed") { await !connection.isUsable }
    }

    @Test("a user that needs sudo without a password is root, and one that may not is told so")
    func sudo() async throws {
        // Stands in for the real one, which is not installed everywhere.
        let place = try Scratch()
        let server = try SSHServer(variables: ["PATH=\(place.path):/usr/bin:/bin"])
        func ask(_ sudo: String) async throws -> CommandResult {
            try writeProgram("#!/bin/sh\n\(sudo)\n", to: URL(filePath: "\(place.path)/sudo"))
            let nodes = SSHNodes([server.node { $0.sudo = true }], as: server.user())
            let result = try await nodes.ask(
                Query(Script("echo $ROOT; cat", input: .plain("kept"), limit: .seconds(30))),
                on: "one")
            await nodes.shutdown()
            return result
        }
        let result = try await ask("[ $1 = -n ] && shift && ROOT=yes exec \"$@\"")
        #expect(String(decoding: result.output, as: UTF8.self) == "yes\nkept")
        await #expect {
            try await ask("echo sudo: a password is required >&2; exit 1")
        } throws: {
            "\($0)".contains(
                "sudo without a password does not work: sudo: a password is required. Run visudo on"
                    + " the server and add “\(testUser) ALL=(ALL) NOPASSWD: ALL”, or log in as root"
            )
        }
    }
}
