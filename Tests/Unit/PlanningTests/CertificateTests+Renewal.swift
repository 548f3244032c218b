import Foundation
import LibCrypto
import TestCluster
import TestProcesses
import Testing

@testable import Core

/// Renewals, and what a certificate is issued for.
extension CertificateTests {
    private func issued(daysAgo days: Int64) throws -> World {
        var world = try world()
        try world.observeConverged()
        for node in world.desired.nodes {
            world.change(node.name) { (shown: inout ObservedNode) in shown.clock? += days * 86_400 }
        }
        return world
    }

    /// With the CA's secret and no other one.
    private func renewal(_ world: World, including nodes: Set<NodeName> = []) throws -> Look {
        try Planner.propose(
            desired: world.desired,
            secrets: Secrets(world.secrets.values.filter { $0.key == TLS.secret }),
            observed: world.observed, goal: .certificatesRenewed(including: nodes))
    }

    private func tasks(_ look: Look) -> [GiveCertificates] {
        look.plan.steps.compactMap { $0.action.task as? GiveCertificates }
    }

    private func held(_ world: World, on node: NodeName) throws -> HeldCertificates.Own {
        try #require(world.observed.nodes[node]?.value?.certificates?.own["tls/server.pem"])
    }

    private func editTLS(_ world: inout World, _ edit: (inout TLS) -> Void) throws {
        var tls = try #require(world.desired.tls)
        edit(&tls)
        world.desired.components[TLS.self] = tls
    }

    @Test("a renewal must keep names and lifetime, whatever else the manifest changes")
    func renewalBesidePendingChanges() throws {
        var world = try issued(daysAgo: 61)
        #expect(tasks(try plan(world)).map(\.isRenewal) == [true, true, true])
        let before = try held(world, on: "node-1")
        try editTLS(&world) { ($0.names, $0.lifetime) = (["login.corp.example"], .days(30)) }
        world.desired.postgres.image = ImageReference("ghcr.io/zalando/spilo-18:4.1-p1")
        world.change("postgres-1") { (member: inout PatroniMember) in member.isPaused = true }
        #expect(tasks(try plan(world)).map(\.isRenewal) == [false, false, false])

        let look = try renewal(world)
        #expect(look.plan.blockers == [] && look.plan.steps.count == 3)
        #expect(tasks(look).map(\.isRenewal) == [true, true, true])
        let files = try tasks(look)[0].files(
            Facts(blueprint: look.blueprint, observed: world.observed))
        #expect(
            files.map(\.path) == [
                CertificateFile.enclosure, "tls/server.pem", "tls/client.pem", "haproxy/server.pem",
            ])
        try world.observed.giveCertificatesAndRules(by: look)
        let after = try held(world, on: "node-1")
        #expect(Set(after.names) == Set(before.names))
        #expect(after.life == before.life && after.ends == before.ends + 61 * 86_400)
        #expect(try renewal(world).plan.isEmpty)
    }

    /// The slower clock counted as right, so that server got a certificate that had expired for the other.
    @Test("of two servers whose clocks disagree, neither must get a certificate")
    func twoClocks() throws {
        var world = try issued(daysAgo: 61)
        world.observed.nodes["node-3"] = .unreachable("no answer")
        #expect(tasks(try renewal(world)).count == 2)
        world.change("node-2") { (shown: inout ObservedNode) in shown.clock? -= 100 * 86_400 }
        #expect(tasks(try renewal(world)).isEmpty)
    }

    @Test("a server must not get a removed name back by showing an older certificate (S14)")
    func olderCertificate() throws {
        var world = try issued(daysAgo: 61)
        let older = world.observed.nodes["node-3"]
        try editTLS(&world) { ($0.names, $0.lifetime) = ([], .days(30)) }
        try give(&world)
        world.observed.nodes["node-3"] = older
        try world.observed.giveCertificatesAndRules(by: try renewal(world))
        let (own, other) = (try held(world, on: "node-3"), try held(world, on: "node-1"))
        #expect(own.names == other.names && own.life == 30 * 86_400)
    }

    /// The cluster's CA signed every name that a self-made certificate had and a port was bound to.
    @Test("a server must not choose its own names (S14)", arguments: ["x.c.test", "192.0.2.77"])
    func namesFromServer(name: String) throws {
        var world = try issued(daysAgo: 0)
        let honest = try held(world, on: "node-3").names
        world.change("node-3") { (shown: inout ObservedNode) in
            let key = "0123456789abcdef"
            shown.certificates?.trusted[CertificateFile.signers.path]?.append(key)
            shown.certificates?.own["tls/server.pem"]?.signer = key
            shown.certificates?.own["tls/server.pem"]?.names = [name]
            for index in shown.containers.indices where !shown.containers[index].ports.isEmpty {
                shown.containers[index].ports[0].hostAddress = name
            }
        }
        try give(&world)
        #expect(try held(world, on: "node-3").names == honest)
    }

    @Test("a reviewed plan must not cover other names or another lifetime (S8)")
    func reviewedTerms() throws {
        var world = try world()
        let first = try plan(world)
        try editTLS(&world) { ($0.names, $0.lifetime) = (["login.corp.example"], .days(30)) }
        let fields = try plan(world).differences(from: first).compactMap {
            if case .changed("issue-certificates:node-1", let field, _, _) = $0 {
                field
            } else {
                nil
            }
        }
        #expect(fields == ["action.lifetime_seconds", "action.names"])
        #expect(
            tasks(first).first?.traits(in: first.topology).words.detail
                == "valid for 90 days, names: 10.0.0.11, 10.0.0.12, 10.0.0.13, 127.0.0.1,"
                + " db.shop.example, fd00::1, haproxy, localhost, pooler")
    }

    /// `maintain --done` started the server, and waited for members that nobody could reach.
    @Test("a server in maintenance must start only with a certificate that has not expired")
    func maintenance() throws {
        var world = try issued(daysAgo: 61)
        world.rest("node-2")
        func start() throws -> Plan {
            try Planner.propose(
                desired: world.desired, secrets: nil, observed: world.observed,
                goal: .working("node-2")
            ).plan
        }
        #expect(try start().blockers == [])
        #expect(tasks(try renewal(world)).map(\.node) == ["node-3", "node-1"])
        try world.observed.giveCertificatesAndRules(by: try renewal(world))
        for node in world.desired.nodes {
            world.change(node.name) { (shown: inout ObservedNode) in shown.clock? += 29 * 86_400 }
        }
        #expect(
            try start().blockers == [
                Blocker(
                    object: "node-2",
                    seen: "the certificate of node-2 expired at 1970-04-01T01:46:40Z",
                    expected: "a valid certificate before the server's containers start",
                    remedy:
                        "Provide the secret authority of the CA that signed the certificate, and run this"
                        + " command again to renew the certificate. If that secret is lost,"
                        + " rotate the CA as described in docs/operate/tls.md.",
                    code: .certificateBlocksStart
                )
            ])
        let look = try renewal(world, including: ["node-2"])
        #expect(tasks(look).map(\.node) == ["node-2"] && look.reached.contains("node-2"))
        try world.observed.giveCertificatesAndRules(by: look)
        #expect(try start().blockers == [] && !start().steps.isEmpty)
    }

    /// The check after an apply found the next renewal, and asked for a bug report.
    @Test("a certificate that falls due during an apply must not count as left undone")
    func dueMeanwhile() throws {
        let world = try issued(daysAgo: 61)
        for goal in [Goal.manifest, .certificatesRenewed()] {
            let session = PlanningSession(
                world.desired, world.secrets, for: goal, time: NoTime(),
                readings: { _ in preconditionFailure("nothing is read") },
                observe: { _ in world.observed })
            let look = try plan(world)
            #expect(try session.plan(for: look).plan.steps.count == 3)
            #expect(try session.afterwards.plan(for: look).plan.isEmpty)
        }
    }

    private struct NoTime: Timekeeper {
        var now: Duration { .zero }
        func sleep(for _: Duration) async {}
    }

    /// The other servers refused the new certificate for an hour.
    @Test("a certificate must be valid on every server at once, although one clock is ahead")
    func clockAhead() throws {
        var world = try world()
        world.change("node-1") { (shown: inout ObservedNode) in shown.clock? += 2 * 3600 }
        try give(&world)
        #expect(try verifies(.server, in: world))
    }

    @Test("a weak secret must make no new CA, and must keep an existing one working")
    func weakSecret() throws {
        var world = try world()
        world.secrets.values["authority"] = Secret("passwordpasswordpasswordpassword")
        let weak =
            "the secret authority is easy to guess: it is repetitive, is an ascending"
            + " sequence or has too few distinct characters"
        let look = try plan(world)
        #expect(look.plan.blockers.map(\.seen) == [weak] && tasks(look).isEmpty)
        for node in world.desired.nodes.map(\.name) {
            let task = GiveCertificates(verb: .trust, node: node)
            world.observed.write(
                try task.files(Facts(blueprint: look.blueprint, observed: world.observed)), on: node
            )
        }
        let again = try plan(world)
        #expect(again.plan.blockers == [] && tasks(again).count == 3)
        #expect(
            again.plan.notes.map(\.line).filter { $0.holds(weak) } == [
                "[ca-secret-weak] " + weak
                    + ". Any client could brute-force it from a certificate. Replace it with"
                    + " a secret from openssl rand -hex 24. This rotates the CA; see"
                    + " docs/operate/tls.md"
            ])
        for text in ["abcdefghijklmnopqrstuvwxyz012345", "01101001100101101000011101011110"] {
            #expect(Authority.isPatterned(Array(text.utf8)))
        }
        #expect(!Authority.isPatterned(Array("9f2c41d07be85a36c1e0f47d92ab5c68".utf8)))
    }

    /// Each renewal failed with a TypeError on Spilo up to 2.1-p7.
    @Test(
        "the program that reloads Patroni must do with the ssl module of Python 3.6",
        .needs("python3"))
    func oldPython() throws {
        let old = """
            import socket, ssl, subprocess
            def get_server_certificate(addr, ssl_version=None, ca_certs=None):
                assert socket.getdefaulttimeout() == 5
                return "root"
            ssl.get_server_certificate = get_server_certificate
            subprocess.run = lambda words, check: None

            """
        let words = [
            "/usr/bin/python3", "-I", "-c", old + CertificateReaders.patroni, "/etc/passwd",
        ]
        #expect(try Running(words, environment: [:]).end().status == 0)
    }
}
