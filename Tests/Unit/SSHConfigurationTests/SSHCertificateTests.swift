@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("Certificates of hosts", .needs("ssh-keygen"))
struct SSHCertificateTests {
    private let folder: TemporaryFolder

    init() throws {
        folder = try TemporaryFolder()
        for (name, kind) in [("host", "ed25519"), ("ca", "ecdsa"), ("other", "rsa")] {
            try keygen(["-q", "-t", kind, "-N", "", "-C", name, "-f", "\(folder.path)/\(name)"])
        }
    }

    private func keygen(_ arguments: [String]) throws {
        let answer = try OpenSSH.run("ssh-keygen", arguments)
        try #require(answer.status == 0, "\(answer.errors)")
    }

    private func blob(_ name: String) throws -> [UInt8] {
        let text = try String(contentsOfFile: "\(folder.path)/\(name)", encoding: .utf8)
        return try #require(Base64.decode(text.split(separator: " ")[1].utf8))
    }

    /// What keeps `db` on port 2222 from being trusted by a certificate made so.
    private func refusal(
        _ arguments: [String], knownHosts: String? = nil, key: String = "host.pub",
        change: (inout [UInt8]) -> Void = { _ in }
    ) throws -> String? {
        try keygen(
            ["-q", "-s", "\(folder.path)/ca", "-I", "test"] + arguments + [
                "\(folder.path)/host.pub"
            ])
        var bytes = try blob("host-cert.pub")
        change(&bytes)
        let authority = try String(contentsOfFile: "\(folder.path)/ca.pub", encoding: .utf8)
        let text = (knownHosts ?? "@cert-authority [*]:2222 CA").replacing("CA", with: authority)
        let known = KnownHosts([KnownHosts.File(name: "kh", bytes: Array(text.utf8))])
        let certificate = try #require(SSHCertificate(blob: bytes))
        let shown = try blob(key)
        return known.refusal(
            of: certificate, for: try #require(HostKey(blob: shown)),
            of: .init("db", port: 2222), now: UInt64(Date().timeIntervalSince1970))
    }

    @Test("a certificate for the host by a trusted authority counts")
    func counts() throws {
        #expect(try refusal(["-h", "-n", "web,d*", "-V", "-1d:+1d"]) == nil)
        #expect(try refusal(["-h", "-n", "db"], knownHosts: "@cert-authority db CA") == nil)
    }

    @Test("what does not count says why")
    func refusals() throws {
        let good = ["-h", "-n", "db"]
        #expect(try refusal(["-n", "db"]) == "it is for a user, not for a host")
        #expect(try refusal(["-h", "-n", "web"]) == "it is for web")
        #expect(try refusal(["-h"]) == "it is for no host")
        #expect(try refusal(good + ["-V", "-2d:-1d"]) == "it has expired")
        #expect(try refusal(good + ["-V", "+1d:+2d"]) == "it is not valid yet")
        #expect(try refusal(good, key: "other.pub") == "it is for another key")
        #expect(
            try refusal(good, knownHosts: "@cert-authority web CA")?.hasSuffix(
                "no @cert-authority line has that key for this host") == true)
        #expect(
            try refusal(good, knownHosts: "@cert-authority * CA\n@revoked * CA")?.hasSuffix(
                "is marked @revoked") == true)
        #expect(
            try refusal(good) { $0[$0.count - 1] ^= 1 }
                == "its signature is invalid or uses an insecure algorithm")
    }
}
