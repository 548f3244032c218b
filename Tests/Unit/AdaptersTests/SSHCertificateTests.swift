import Adapters
@testable import Core
import Foundation
import LibSSH2
import TestProcesses
import TestSSHServer
import Testing

/// What `ssh` logs in by besides plain keys: certificates, security keys, keys whose use a person confirms.
@Suite(.needsSSHServer, .ownThreads)
struct SSHCertificateTests {
    private let place: Scratch
    private let isOld = ["1.9.", "1.10."].contains(where: SSHConnection.libraryVersion.hasPrefix)

    init() throws {
        place = try Scratch()
        for kind in ["ed25519", "ecdsa", "rsa"] { try place.makeKey("ca_\(kind)", kind) }
    }

    private func sign(_ key: String, by authority: String = "ca_ed25519", _ more: [String]) throws {
        try run(
            ["/usr/bin/ssh-keygen", "-q", "-s", "\(place.path)/\(authority)", "-I", "test"] + more
                + [key])
    }

    private func ask(
        _ server: SSHServer, _ node: Node, _ environment: [String: String] = [:]
    ) async throws -> String {
        let nodes = SSHNodes([node], as: server.user(environment))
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

    /// Why nothing was answered.
    private func refusal(
        _ server: SSHServer, _ node: Node, _ environment: [String: String] = [:]
    ) async throws -> String {
        do {
            return "logged in: \(try await ask(server, node, environment))"
        } catch {
            return "\(error)"
        }
    }

    /// - Returns: a server with a certificate, which known_hosts trusts by its authority alone.
    private func certified(
        _ kind: String, by authority: String = "ca_ed25519", _ more: [String] = ["-n", "127.0.0.*"]
    ) throws -> SSHServer {
        try place.makeKey("host", kind)
        try sign("\(place.path)/host.pub", by: authority, ["-h"] + more)
        let server = try SSHServer(
            ["HostKey \(place.path)/host", "HostCertificate \(place.path)/host-cert.pub"],
            hostKeys: [])
        try server.place.write(
            "known_hosts",
            "@cert-authority 127.0.0.1,[127.0.0.1]:* \(place.text("\(authority).pub"))")
        return server
    }

    /// With the certificates of an SSH CA nobody has the hosts' own keys in known_hosts.
    @Test(
        "a host key that is not known is trusted by its certificate",
        arguments: [
            ("ed25519", "ca_ed25519"), ("ed25519", "ca_rsa"), ("ecdsa", "ca_ecdsa"),
        ])
    func hostCertificate(kind: String, authority: String) async throws {
        let server = try certified(kind, by: authority)
        #expect(try await ask(server, server.node()) == "in\n")
    }

    @Test("a certificate for another host does not count, and the message says so")
    func otherHost() async throws {
        let server = try certified("ed25519", ["-n", "db.example.com"])
        let text = try await refusal(server, server.node())
        #expect(
            text.contains(
                "its host key is not known, so nothing was sent to it"))
        #expect(
            text.contains(
                "The host certificate was rejected: it is for db.example.com"))
    }

    @Test("behind a jump host a certificate counts, too")
    func behindJumpHost() async throws {
        let gate = try SSHServer()
        let server = try certified("ed25519")
        try server.place.append("known_hosts", gate.place.text("known_hosts"))
        try server.place.write(
            "config",
            "Host 127.0.0.1\n IdentityFile \(gate.place.path)/id_ed25519\n"
                + " UserKnownHostsFile \(server.place.path)/known_hosts\n")
        let node = server.node {
            $0.jump = "\(testUser)@127.0.0.1:\(gate.port)"
        }
        #expect(try await ask(server, node) == "in\n")
    }

    @Test(
        "the certificate beside a key, or one that the configuration names, logs in",
        arguments: ["ecdsa", "ed25519", "rsa"], [true, false])
    func userCertificate(kind: String, isBeside: Bool) async throws {
        let server = try SSHServer(["TrustedUserCAKeys \(place.path)/ca_ed25519.pub"])
        try place.makeKey("id", kind)
        try sign("\(place.path)/id.pub", ["-n", testUser])
        let certificate = isBeside ? "\(place.path)/id-cert.pub" : "\(place.path)/elsewhere"
        if !isBeside {
            try FileManager.default.moveItem(
                atPath: "\(place.path)/id-cert.pub", toPath: certificate)
            try server.place.write("config", "CertificateFile \(certificate)\n")
        }
        let node = server.node { $0.identities = ["\(place.path)/id"] }
        if isOld, kind != "ecdsa" {
            let text = try await refusal(server, node)
            #expect(
                text.contains(
                    "\(certificate) was not offered, because libssh2 \(SSHConnection.libraryVersion) supports"
                        + " certificates only for ecdsa keys; version 1.11 can use it"))
        } else {
            #expect(try await ask(server, node) == "in\n")
        }
    }

    @Test("a certificate in the agent logs in", arguments: ["ecdsa", "ed25519", "rsa"])
    func certificateInAgent(kind: String) async throws {
        let server = try SSHServer(["TrustedUserCAKeys \(place.path)/ca_ed25519.pub"])
        try place.makeKey("id", kind)
        try sign("\(place.path)/id.pub", ["-n", testUser])
        let agent = try Agent(in: place)
        try agent.add("\(place.path)/id")
        let node = server.node { $0.identities = [] }
        let environment = ["SSH_AUTH_SOCK": agent.socket]
        if isOld, kind != "ecdsa" {
            await #expect(throws: NoAnswer.self) { try await ask(server, node, environment) }
        } else {
            #expect(try await ask(server, node, environment) == "in\n")
        }
    }

    /// The limit of a login ran on meanwhile, and it was given up right after the confirmation.
    @Test("a person may take longer to confirm a key than the server may take to answer")
    func lateConfirmation() async throws {
        let server = try SSHServer()
        let agent = try Agent(in: place)
        try agent.add("\(server.place.path)/id_ed25519")
        // The delay must exceed connectTimeout and stay below `Limits.signature`, with margins for a busy machine.
        let slow = try OddAgent(at: "\(place.path)/slow", slowing: agent.socket, by: 31)
        let node = server.node {
            $0.identities = []
            $0.connectTimeout = .seconds(30)
        }
        #expect(try await ask(server, node, ["SSH_AUTH_SOCK": slow.socket]) == "in\n")
    }

    @Test("a security key logs in, where libssh2 can use it, and is not tried in vain elsewhere")
    func securityKey() async throws {
        let server = try SSHServer()
        let pem = "\(place.path)/token.pem"
        try run(["/usr/bin/openssl", "genpkey", "-algorithm", "ed25519", "-out", pem])
        let token = try OddAgent(at: "\(place.path)/token", holding: pem)
        try server.place.write("authorized_keys", "\(token.line)\n")
        let node = server.node { $0.identities = [] }
        let environment = ["SSH_AUTH_SOCK": token.socket]
        guard isOld else {
            #expect(try await ask(server, node, environment) == "in\n")
            return
        }
        let text = try await refusal(server, node, environment)
        #expect(
            text.contains(
                "the agent's key token (sk-ssh-ed25519@openssh.com) was not offered, because libssh2"
                    + " \(SSHConnection.libraryVersion) cannot use security keys"))
    }

    /// That libssh2 is shown another of the server's keys, and it looked like somebody in between.
    @Test("a server of which only the RSA key is known has not changed its key")
    func onlyRSAKnown() async throws {
        let server = try SSHServer(hostKeys: ["rsa", "ed25519"])
        try server.place.write(
            "known_hosts", "[127.0.0.1]:\(server.port) \(server.place.text("host_rsa.pub"))")
        guard isOld else {
            #expect(try await ask(server, server.node()) == "in\n")
            return
        }
        let text = try await refusal(server, server.node())
        #expect(!text.contains("changed"))
        #expect(
            text.contains(
                "Only its RSA key is known (\(server.place.path)/known_hosts:1), and libssh2"
                    + " \(SSHConnection.libraryVersion) cannot verify the RSA host keys of current servers"
            )
        )
    }
}

/// A real ssh-agent, which ends with its owner.
private final class Agent {
    let socket: String
    private let process: Running

    init(in place: Scratch) throws {
        let socket = "\(place.path)/agent"
        self.socket = socket
        process = try Running(["/usr/bin/ssh-agent", "-D", "-a", socket])
        try until("the agent listens") { connectedSocket(to: socket).map { close($0) } != nil }
    }

    deinit { kill(process.id, SIGTERM) }

    func add(_ key: String) throws {
        try run(["/usr/bin/ssh-add", "-q", key], environment: ["SSH_AUTH_SOCK": socket])
    }
}
