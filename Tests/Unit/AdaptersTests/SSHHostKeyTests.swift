import Adapters
@testable import Core
import Foundation
import LibSSH2
import TestSSHServer
import TestProcesses
import Testing

@Suite(.needsSSHServer, .ownThreads)
struct SSHHostKeyTests {
    private func ask(
        _ server: SSHServer, _ node: Node, as user: SSHUser? = nil
    ) async throws -> CommandResult {
        let nodes = SSHNodes([node], as: user ?? server.user())
        do {
            let result = try await nodes.ask(
                Query(Script("echo in", limit: .seconds(30))), on: "one")
            await nodes.shutdown()
            return result
        } catch {
            await nodes.shutdown()
            throw error
        }
    }

    @Test("an unknown host key is refused, with the fingerprint and how to trust it")
    func unknown() async throws {
        let server = try SSHServer()
        try server.place.write("known_hosts", "")
        let fingerprint = try server.place.fingerprint("host_ed25519.pub")
        let port = server.port
        let file = "\(server.place.path)/known_hosts"
        let key = server.place.text("host_ed25519.pub").split(separator: " ")[1]
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(port)): its host key is not known, so nothing was sent to "
                    + "it. Presented: ssh-ed25519 \(fingerprint). Expected: a key for "
                    + "[127.0.0.1]:\(port) in \(file), /etc/ssh/ssh_known_hosts, "
                    + "/etc/ssh/ssh_known_hosts2. Compare with "
                    + "`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the server's console, "
                    + "then declare it for node one in the manifest: "
                    + "ssh: { fingerprint: \"\(fingerprint)\" }, or add it: "
                    + "`echo '[127.0.0.1]:\(port) ssh-ed25519 \(key)' >> \(file)`")
        ) { try await ask(server, server.node()) }
    }

    /// Whoever wrote the manifest could send our keys to a server of his own, and read our files.
    @Test("a manifest that is not trusted names no host key, no known_hosts and no identity")
    func untrustedManifest() async throws {
        let server = try SSHServer()
        let path = server.place.path
        var user = server.user()
        user.trustsManifest = false
        try server.place.write("config", "UserKnownHostsFile \(path)/known_hosts\n")
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(server.port)): the login failed: no key was found (none "
                    + "of \(path)/.ssh/id_rsa, \(path)/.ssh/id_ecdsa, \(path)/.ssh/id_ecdsa_sk, "
                    + "\(path)/.ssh/id_ed25519, \(path)/.ssh/id_ed25519_sk, \(path)/.ssh/id_xmss, "
                    + "\(path)/.ssh/id_dsa exists, and there is no agent); the server accepts "
                    + "publickey. Put a private key in the agent (ssh-add)")
        ) { try await ask(server, server.node(), as: user) }
        try server.place.append("config", "IdentityFile \(path)/id_ed25519\n")
        let wrong = server.node { $0.fingerprint = "SHA256:" + String(repeating: "A", count: 43) }
        #expect(try await ask(server, wrong, as: user).output == Array("in\n".utf8))
    }

    /// The author of a pull request could scan ports from here, and the reader of its plan was told how
    /// to trust what answered.
    @Test("a manifest that is not trusted reaches nobody who is not known, jump hosts included")
    func strangers() async throws {
        let server = try SSHServer()
        let path = server.place.path
        var user = server.user()
        user.trustsManifest = false
        let stranger = try TCPListener()
        let fingerprint = try server.place.fingerprint("host_ed25519.pub")
        let reason =
            " (\(testUser)@127.0.0.1 port \(stranger.port)): its host key is not known, so this machine did"
            + " not connect to it. Expected: a key for [127.0.0.1]:\(stranger.port) in"
            + " \(path)/.ssh/known_hosts, \(path)/.ssh/known_hosts2, /etc/ssh/ssh_known_hosts,"
            + " /etc/ssh/ssh_known_hosts2. For a manifest that has not been reviewed, Matriarch connects"
            + " only to known hosts. Check the address, or add the host key and plan again"
        let changes: [(inout SSHSettings) -> Void] = [
            { $0.port = stranger.port },
            {
                $0.port = stranger.port
                $0.fingerprint = fingerprint
            },
            { $0.jump = "\(testUser)@127.0.0.1:\(stranger.port)" },
        ]
        for (change, label) in zip(changes, ["one", "one", "jump host 127.0.0.1"]) {
            await #expect(throws: NoAnswer.unreachable(label + reason)) {
                try await ask(server, server.node("one", change), as: user)
            }
        }
        _ = fcntl(stranger.number, F_SETFL, O_NONBLOCK)
        #expect(accept(stranger.number, nil, nil) == -1, "somebody connected")
    }

    @Test("a plan of a manifest that is not trusted has no command that trusts another key")
    func changedForStrangers() async throws {
        let server = try SSHServer()
        var user = server.user()
        user.trustsManifest = false
        try server.place.makeKey("other", "ed25519")
        try server.place.write("config", "UserKnownHostsFile \(server.place.path)/known_hosts\n")
        for name in ["[127.0.0.1]:\(server.port)", "127.0.0.1"] {
            try server.place.write("known_hosts", "\(name) \(server.place.text("other.pub"))")
            let refusal = await #expect(throws: NoAnswer.self) {
                try await ask(server, server.node(), as: user)
            }
            let text = refusal?.text ?? ""
            #expect(text.contains(", so nothing was sent to it. Presented: ssh-ed25519 SHA256:"))
            #expect(
                text.hasSuffix(
                    "`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the server's console"),
                "\(text)")
        }
    }

    @Test("a changed host key is refused, with both fingerprints and the place of the old one")
    func changed() async throws {
        let server = try SSHServer()
        try server.place.makeKey("other", "ed25519")
        let port = server.port
        let file = "\(server.place.path)/known_hosts"
        try server.place.write(
            "known_hosts", "# ours\n[127.0.0.1]:\(port) \(server.place.text("other.pub"))")
        let shown = try server.place.fingerprint("host_ed25519.pub")
        let old = try server.place.fingerprint("other.pub")
        let key = server.place.text("host_ed25519.pub").split(separator: " ")[1]
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(port)): its host key has changed, so nothing was sent"
                    + " to it. Presented: ssh-ed25519 \(shown). Expected: ssh-ed25519 \(old)"
                    + " (\(file):2). Someone may be intercepting the connection, or the server was"
                    + " reinstalled. Run `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the"
                    + " server's console. Only if that command prints the presented key, trust the"
                    + " key on the machine that runs Matriarch: `ssh-keygen -R '[127.0.0.1]:\(port)' -f \(file) && echo"
                    + " '[127.0.0.1]:\(port) ssh-ed25519 \(key)' >> \(file)`")
        ) { try await ask(server, server.node()) }
    }

    @Test("a host key marked @revoked is refused although it is listed too")
    func revoked() async throws {
        let server = try SSHServer()
        try server.place.append(
            "known_hosts", "@revoked * \(server.place.text("host_ed25519.pub"))")
        let shown = try server.place.fingerprint("host_ed25519.pub")
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(server.port)): its host key ssh-ed25519 \(shown) is "
                    + "marked @revoked at \(server.place.path)/known_hosts:2, so nothing was sent to "
                    + "it. Give the server a new host key")
        ) { try await ask(server, server.node()) }
    }

    @Test("a revoked host key is refused although the manifest declares it")
    func revokedAndDeclared() async throws {
        let server = try SSHServer()
        try server.place.write(
            "known_hosts", "@revoked * \(server.place.text("host_ed25519.pub"))")
        let shown = try server.place.fingerprint("host_ed25519.pub")
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(server.port)): its host key ssh-ed25519 \(shown) is "
                    + "marked @revoked at \(server.place.path)/known_hosts:1, so nothing was sent to "
                    + "it. Give the server a new host key")
        ) { try await ask(server, server.node { $0.fingerprint = shown }) }
    }

    @Test("a declared fingerprint needs no known_hosts, whichever of the server's keys it is of")
    func declared() async throws {
        let server = try SSHServer(hostKeys: ["ecdsa", "ed25519"])
        for kind in ["ed25519", "ecdsa"] {
            let fingerprint = try server.place.fingerprint("host_\(kind).pub")
            let node = server.node {
                $0.fingerprint = fingerprint
                $0.knownHosts = "/nowhere"
            }
            #expect(try await ask(server, node).output == Array("in\n".utf8))
        }
    }

    @Test("a key other than the declared one is refused, even when known_hosts has it")
    func declaredOther() async throws {
        let server = try SSHServer(hostKeys: ["ed25519", "ecdsa"])
        try server.place.makeKey("other", "ed25519")
        let expected = try server.place.fingerprint("other.pub")
        let first = try server.place.fingerprint("host_ed25519.pub")
        let second = try server.place.fingerprint("host_ecdsa.pub")
        let isOld = ["1.9.", "1.10."].contains(where: SSHConnection.libraryVersion.hasPrefix)
        let remark =
            isOld
            ? ". If the declared fingerprint belongs to the server's RSA key: libssh2 \(SSHConnection.libraryVersion)"
                + " cannot verify the RSA host keys of current servers" : ""
        await #expect(
            throws: NoAnswer.unreachable(
                "one (\(testUser)@127.0.0.1 port \(server.port)): its host key is not the one declared, so "
                    + "nothing was sent to it. Presented: ssh-ed25519 \(first), "
                    + "ecdsa-sha2-nistp256 \(second). Expected: \(expected) (the manifest's "
                    + "ssh.fingerprint). Compare with "
                    + "`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the server's console, "
                    + "and correct the manifest only if the presented key matches" + remark)
        ) { try await ask(server, server.node { $0.fingerprint = expected }) }
    }

    @Test("one stored key of several is asked for, so that another type raises no false alarm")
    func storedTypeIsPreferred() async throws {
        let server = try SSHServer(hostKeys: ["ed25519", "ecdsa"])
        for kind in ["ed25519", "ecdsa"] {
            try server.place.write(
                "known_hosts",
                "[127.0.0.1]:\(server.port) \(server.place.text("host_\(kind).pub"))")
            #expect(try await ask(server, server.node()).output == Array("in\n".utf8))
        }
    }

    @Test("a hashed name in known_hosts is found")
    func hashed() async throws {
        let server = try SSHServer()
        try run(["/usr/bin/ssh-keygen", "-q", "-H", "-f", "\(server.place.path)/known_hosts"])
        #expect(server.place.text("known_hosts").hasPrefix("|1|"))
        #expect(try await ask(server, server.node()).output == Array("in\n".utf8))
    }
}
