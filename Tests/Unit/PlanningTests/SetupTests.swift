import Testing

@testable import Core

@Suite("Preparing servers")
struct SetupTests {
    private static let key =
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl"

    private func plan(_ lacks: [Set<String>]) throws -> String {
        var world = World.three()
        world.observed = .empty(world.desired.nodes.map(\.name))
        world.observed.setup = Dictionary(
            uniqueKeysWithValues: zip(world.desired.nodes, lacks).map {
                ($0.name, .known(ServerSetup.Answer(lacks: $1)))
            })
        let setup = ServerSetup(keys: try #require(PublicKey.all(in: Self.key)))
        let plan = try Planner.propose(
            desired: world.desired, secrets: nil, observed: world.observed, goal: .prepared(setup)
        ).plan
        return
            (plan.steps.map { "\($0.after.map(\.rawValue)) \($0.id)" }
            + plan.blockers.map { "\($0.object): \($0.seen)" }).joined(separator: "\n")
    }

    @Test("each server must get what it lacks, in order, and wait for no other one")
    func steps() throws {
        #expect(try plan([[], [], []]) == "")
        #expect(
            try plan([["user", "live_restore", "docker"], [], ["clock"]]) == """
                [] prepare-docker:node-1
                ["prepare-docker:node-1"] prepare-live-restore:node-1
                ["prepare-live-restore:node-1"] prepare-user:node-1
                [] prepare-clock:node-3
                """)
    }

    @Test("verify must name a server whose shutdown would not hand the leader role over")
    func handover() throws {
        let look = try converged().look()
        var facts = look.observed.nodes.mapValues { _ in
            Reading.known(ServerFacts(output: Array("early ipv4\n".utf8)))
        }
        #expect(look.rebootCheck(facts)?.verdict == .holds)
        facts["node-2"] = .known(ServerFacts(output: Array("early ipv4\nno-handover\n".utf8)))
        let check = try #require(look.rebootCheck(facts))
        #expect(check.verdict == .broken)
        #expect(check.measured == "matriarch-handover.service is not enabled on node-2")
    }

    /// It was called "updates: turn on on node-1".
    @Test("a step that turns something on must not double that word")
    func doubledWord() {
        #expect(
            Words(.change, "updates", on: "node-1", "turn on").place
                == "updates: turn on for node-1")
        #expect(
            Words(.change, "docker", on: "node-1", "install").place == "docker: install on node-1")
    }

    @Test("a swarm member must be told why it gets no live-restore")
    func swarm() throws {
        var world = World.three()
        world.observed = .empty(world.desired.nodes.map(\.name))
        world.observed.setup = world.observed.nodes.mapValues { _ in .known(.init(lacks: [])) }
        world.observed.setup?["node-2"] = .known(.init(lacks: ["standalone"]))
        let plan = try Planner.propose(
            desired: world.desired, secrets: nil, observed: world.observed,
            goal: .prepared(ServerSetup())
        ).plan
        #expect(plan.steps.isEmpty)
        #expect(
            plan.notes == [
                .advice(
                    .dockerSwarmMember,
                    "node-2 is part of a docker swarm, and dockerd cannot start in swarm mode"
                        + " with live-restore. Matriarch does not enable it, so restarting"
                        + " docker on this server also restarts"
                        + " PostgreSQL. If /etc/docker/daemon.json enables live-restore, remove"
                        + " that"
                        + " setting before the next reboot")
            ])
    }

    @Test("another system, a login that is not root and a silent server must be in the way")
    func blockers() throws {
        #expect(
            try plan([["debian", "docker"], ["root", "docker"]]) == """
                node-1: apt is not installed
                node-2: the SSH user is not root
                node-3: it was not checked
                """)
    }

    @Test("a public key must be read as people save it, and nothing else be taken for one")
    func keys() {
        for text in [Self.key, "\u{feff}# mine\r\n\r\n\(Self.key)\ta comment with 'quotes'\r\n"] {
            #expect(PublicKey.all(in: text)?.map(\.line) == [Self.key])
        }
        #expect(
            PublicKey.all(in: Self.key)?.first?.fingerprint
                == "SHA256:+DiY3wvvV6TuJJhbpZisF/zLDA0zPMSvHdkr4UvCOqU")
        for text in [
            "", "-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNzaC1rZXktdjEAAAAA\n",
            "command=\"sh\" \(Self.key)", Self.key.replacing("ed25519", with: "rsa"),
        ] {
            #expect(PublicKey.all(in: text) == nil)
        }
    }
}
