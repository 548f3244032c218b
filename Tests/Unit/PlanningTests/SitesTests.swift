import Foundation
import TestCluster
import Testing

@testable import Core

@Suite("Two sites") struct SitesTests {
    private static let east = """
        apiVersion: matriarch/v1
        kind: Cluster
        name: east
        nodes: { a: { address: 10.0.0.1 }, b: { address: 10.0.0.2 } }
        secrets: { superuser: { env: SUPERUSER }, replication: { env: REPLICATION } }
        etcd: { image: "etcd:v3.5.33", members: { etcd-1: { node: a } } }
        postgres: { image: "spilo-17:4.0-p2", updates: none, version: 17, database: shop, replicas: 1, synchronous: false }
        haproxy: { image: "haproxy:3.0", nodes: [a, b] }
        tls: none
        backups: { storage: { s3: { bucket: one }, iamRole: true }, encryption: none }
        services: { web: { image: "web:1", node: a } }
        sites: { identity: east, primary: PRIMARY, manifests: { east: east.yaml, west: west.yaml } }
        """
    private static let west = """
        apiVersion: matriarch/v1
        kind: Cluster
        name: west
        extends: east.yaml
        nodes: { a: { address: 10.1.0.1 }, b: { address: 10.1.0.2 } }

        """

    private func decode(_ site: String, primary: String = "east", west: String = west) -> Decoded {
        let files = ["east.yaml": Self.east.replacing("PRIMARY", with: primary), "west.yaml": west]
        return ManifestDecoder.decode(
            Array(files["\(site).yaml", default: ""].utf8), file: "\(site).yaml"
        ) { path in
            files[path].map { .success(BaseFile(path: path, bytes: Array($0.utf8))) }
                ?? .failure(.init("does not exist"))
        }
    }

    private func desired(_ site: String, primary: String = "east") throws -> Desired {
        let decoded = decode(site, primary: primary)
        return try #require(decoded.clusters.first, "\(decoded.problems)")
    }

    @Test("a site inherits what identifies the data, and has its own members")
    func inheritance() throws {
        let (east, west) = (try desired("east"), try desired("west"))
        #expect(
            west.secrets == east.secrets && west.project == east.project && west.identity == "east")
        #expect(west.postgres.memberPrefix == "west" && west.services.map(\.nodes) == [[]])
        #expect(east.nodesOfOtherSite.map(\.name) == ["west:a", "west:b"])
        #expect(SecretOwners([east, west]).conflict(of: west, stored: []) == nil)
    }

    @Test("the standby's write port uses one site at a time, and no stopped leader")
    func writePort() throws {
        func backend(_ site: String) throws -> [Substring] {
            let topology = Topology(desired: try desired(site), members: [])
            let text = try #require(topology.desired.haproxy).files(topology, nil)[0].content
            return Array(
                text.reveal().split(separator: "\n").drop { $0 != "backend pg_write" }
                    .prefix { $0 != "backend pg_read" })
        }
        let distant = try backend("west").filter { $0.hasPrefix("  server east:") }
        #expect(distant.count == 2 && distant.allSatisfy { $0.hasSuffix(" backup") })
        let check: Substring = #"  http-check expect rstring '"state": "running"'"#
        #expect(try backend("west").contains(check) && !backend("east").contains(check))
    }

    @Test("another cluster that extends a site is no site")
    func staging() throws {
        let text =
            Self.west.replacing("west", with: "staging")
            + "backups: { storage: { s3: { bucket: two } } }"
        let staging = try #require(decode("west", west: text).clusters.first)
        #expect(
            staging.sites == nil
                && staging.secrets["superuser"] == .environment("STAGING_SUPERUSER"))
    }

    @Test(
        "what two sites cannot do is refused with its reason",
        arguments: [
            ("postgres: { version: 16 }", "postgres.version differs from the manifest of east"),
            (
                "postgres: { memberPrefix: postgres }",
                "the members have the same names as those of east"
            ),
            ("postgres: { replicas: 2 }", "two sites need at most one member on each server"),
            ("backups: none", "two sites need backups"),
            ("sites: { primary: west }", "sites.primary differs from the manifest of east"),
            ("sites: { primary: north }", "north is not among sites.manifests"),
        ])
    func refusals(edit: String, problem: String) {
        let found = decode("west", west: Self.west + edit).problems.map(\.found)
        #expect(found.contains { $0.hasPrefix(problem) }, "\(found)")
    }

    enum State: CaseIterable {
        case primary, promoted, standby, pausedBySwitch, stoppedBySwitch, unreachable

        var isWritable: Bool { [.primary, .promoted, .pausedBySwitch].contains(self) }

        var configuration: String {
            switch self {
            case .primary, .unreachable: "{}"
            case .promoted: #"{"matriarch_site": {"promoted_at": 1000}}"#
            case .standby: #"{"standby_cluster": {"host": "10.1.0.1,10.1.0.2", "port": 5433}}"#
            case .pausedBySwitch: #"{"pause": true, "matriarch_site": {"switching": true}}"#
            case .stoppedBySwitch:
                #"{"pause": true, "standby_cluster": {"port": 5433}, "matriarch_site": {"switching": true, "final_position": 50}}"#
            }
        }

        static func reading(_ output: String) throws -> Reading<JSONValue> {
            .known(
                try JSONText.value(of: JSONEncoder().encode(SiteMember.all(in: Array(output.utf8))))
            )
        }

        /// As site_state.sh prints the leader.
        func reading(of member: String, system: Int) throws -> Reading<JSONValue> {
            guard self != .unreachable else { return .unreachable("no route to host") }
            let status =
                isWritable
                ? #"{"role": "primary", "xlog": {"location": 2098152}}"#
                : #"{"role": "standby_leader", "replication_state": "streaming", "xlog": {"replayed_location": 1000, "received_location": 2000}}"#
            let output = """
                member c0ffee running \(member)
                patroni \(status)
                config \(configuration)
                recovery [\(!isWritable), 100, 130]
                system \(system)
                place

                """
            return try State.reading(output)
        }
    }

    /// The plan of east.
    private func look(
        _ own: State, _ other: State, primary: String, otherSystem: Int = 7, goal: Goal = .manifest,
        isFenced: Bool = false, otherMember: String? = nil
    ) throws -> Look {
        let desired = try desired("east", primary: primary)
        let secrets = Secrets(desired.secrets.mapValues { Secret($0.variable ?? "") }).completed(
            for: desired)
        var observed = try Observed(matching: desired, secrets: secrets)
        observed.configuration = .known(
            desired.postgres.configuration.merged(
                with: try JSONText.value(of: own.configuration.utf8)))
        if !own.isWritable {
            observed.members["postgres-1"] = observed.members["postgres-1"]?.map {
                var member = $0
                member.role = .standbyLeader
                return member
            }
        }
        observed.nodes["a"] = observed.nodes["a"]?.map {
            var node = $0
            if isFenced { node.files[FenceMember.note.path] = ObservedFile("true\n", mode: 0o644) }
            return node
        }
        observed.components[Sites.service] = [
            "a": try own.reading(of: "postgres-1", system: 7), "b": .known(.array([])),
            "west:a": try other.reading(of: "west-1", system: otherSystem),
            "west:b": .known(.array([])),
        ]
        if let otherMember {
            observed.siteReadings?["west:a"] = try State.reading("member \(otherMember) west-1")
        }
        return try Planner.propose(
            desired: desired, secrets: secrets, observed: observed, goal: goal)
    }

    private func outcome(_ look: Look) -> String {
        let steps = look.plan.steps.filter {
            $0.action.task is ChangeSite || $0.action.task is FenceMember
                || $0.action.task is DeclareStandby
        }
        let words =
            look.plan.blockers.isEmpty
            ? steps.map(\.id.rawValue)
                + Set(steps.flatMap(\.hazards)).sorted().map { "!\($0.rawValue)" }
            : look.plan.blockers.compactMap(\.code?.id)
        return words.joined(separator: " ")
    }

    @Test(
        "each state of the two sites has its steps",
        arguments: [
            (State.primary, State.standby, "east", ""),
            (.primary, .unreachable, "east", ""),
            (.primary, .promoted, "east", "site-role-conflict"),
            (.standby, .primary, "east", "site-switch-pending"),
            (.standby, .unreachable, "east", "site-role-conflict"),
            (.pausedBySwitch, .standby, "east", "resume:east"),
            (.primary, .standby, "west", "catch-up:west switch-sites"),
            (.primary, .unreachable, "west", "site-role-conflict"),
            (.pausedBySwitch, .standby, "west", "resume:east catch-up:west switch-sites"),
            (.stoppedBySwitch, .standby, "west", "promote:west resume:east"),
            (.standby, .stoppedBySwitch, "west", "resume:west promote:west"),
            (.stoppedBySwitch, .unreachable, "west", "site-role-conflict"),
            (.stoppedBySwitch, .promoted, "west", "resume:east"),
            (.stoppedBySwitch, .promoted, "east", "site-switch-pending"),
            (.promoted, .stoppedBySwitch, "west", "resume:west catch-up:west switch-sites"),
            (.standby, .promoted, "west", ""),
            (.primary, .promoted, "west", "fence:postgres-1 declare-standby"),
            (.primary, .primary, "west", "fence:postgres-1 declare-standby !data-loss"),
            (.promoted, .primary, "west", "site-role-conflict"),
        ])
    func steps(own: State, other: State, primary: String, expected: String) throws {
        let found = outcome(try look(own, other, primary: primary))
        #expect(found == expected, "\(found)")
    }

    @Test(
        "no apply promotes a site while the other one may accept writes", arguments: State.allCases)
    func oneWritableSite(other: State) throws {
        for own in State.allCases where own != .unreachable {
            for primary in ["east", "west"] {
                let look = try look(own, other, primary: primary)
                let changes = look.plan.steps.compactMap { $0.action.task as? ChangeSite }
                for change in changes {
                    if case .force = change.verb { Issue.record("apply forces a promotion") }
                    guard case .finishSwitch = change.verb else { continue }
                    #expect(!own.isWritable && !other.isWritable && other != .unreachable)
                }
                #expect(look.lockedNodes.contains("west:b") == !changes.isEmpty)
            }
        }
    }

    @Test("a standby with other data gets a new copy only with consent")
    func otherData() throws {
        #expect(
            outcome(try look(.standby, .primary, primary: "west", otherSystem: 8))
                == "fence:postgres-1 declare-standby !data-loss")
    }

    @Test("a forced promotion fences what it reaches, and needs consent for the rest")
    func promotion() throws {
        #expect(
            outcome(try look(.standby, .primary, primary: "east", goal: .sitePromoted))
                == "fence:west-1 promote:east !data-loss")
        #expect(
            outcome(try look(.standby, .unreachable, primary: "east", goal: .sitePromoted))
                == "promote:east !data-loss !unfenced")
        #expect(
            outcome(try look(.standby, .unreachable, primary: "west", goal: .sitePromoted))
                == "site-role-conflict")
    }

    /// Without the note, a stale manifest started the old primary while the new one could not be reached.
    @Test(
        "a promotion also fences members that are stopped, or have only data",
        arguments: ["c0ffee exited", "- absent"])
    func stoppedMembers(state: String) throws {
        let look = try look(
            .standby, .primary, primary: "east", goal: .sitePromoted, otherMember: state)
        #expect(outcome(look) == "fence:west-1 promote:east !data-loss")
        let action = try #require(look.plan.steps.first { $0.id == "fence:west-1" }).action
        let effects = try ActionEffects(look.blueprint).effects(of: action, seeing: look.observed)
        #expect(effects.count == (state == "- absent" ? 1 : 2))
    }

    /// An adopted member's data was not seen without its container, so its site got no note and could start again.
    @Test("a promotion also fences a site that has only the project's directory")
    func vacantSite() throws {
        let look = try look(
            .standby, .primary, primary: "east", goal: .sitePromoted, otherMember: "- vacant")
        #expect(look.sitePair?.other.role == .empty)
        #expect(outcome(look) == "fence:west:a promote:east !data-loss")
    }

    @Test("the primary site waits for a switch only if it has to switch back")
    func switchBack() throws {
        func transition(primary: String, other: String) throws -> String? {
            let before = try look(.promoted, .standby, primary: primary)
            var observed = before.observed
            observed.siteReadings?["a"] = try State.reading(
                "member c0ffee running postgres-1\nconfig \(State.promoted.configuration)\nrecovery [false, null, 1020]"
            )
            observed.siteReadings?["west:a"] = try State.reading(
                "member facade running west-1\n\(other)config \((other.isEmpty ? State.standby : .stoppedBySwitch).configuration)"
            )
            return try Planner.propose(
                desired: before.topology.desired, secrets: nil, observed: observed
            ).transition
        }
        #expect(try transition(primary: "east", other: "switch running\n") == nil)
        #expect(
            try transition(primary: "west", other: "") == "west has not begun to follow east yet")
    }

    /// After a killed switch and a revert, HAProxy kept the other site's servers, and the apply ended with changes left.
    @Test("the plan that resumes a site also reloads its HAProxy")
    func reloadAfterResume() throws {
        var observed = try look(.pausedBySwitch, .standby, primary: "east").observed
        observed.nodes = try look(.pausedBySwitch, .standby, primary: "west").observed.nodes
        let desired = try desired("east")
        let secrets = Secrets(desired.secrets.mapValues { Secret($0.variable ?? "") }).completed(
            for: desired)
        let steps = try Planner.propose(desired: desired, secrets: secrets, observed: observed)
            .plan.steps.map(\.id.rawValue)
        #expect(try look(.pausedBySwitch, .standby, primary: "east").orderAmongSites < -1)
        #expect(steps.contains("resume:east") && steps.contains("reload:haproxy@a"), "\(steps)")
    }

    /// A killed apply had left a program at the other site, which could promote that site too.
    @Test("a standby that may be about to be promoted is fenced, or waited for")
    func runningPromotion() throws {
        let member =
            "c0ffee running west-1\nswitch running\nconfig \(State.standby.configuration)\nignored"
        #expect(
            outcome(
                try look(
                    .standby, .standby, primary: "east", goal: .sitePromoted, otherMember: member))
                == "fence:west-1 promote:east !data-loss")
        #expect(
            outcome(
                try look(.primary, .standby, primary: "east", isFenced: true, otherMember: member))
                == "site-switch-pending")
    }

    @Test("a site that has only data is not taken for an empty one")
    func otherSiteWithoutContainers() throws {
        let look = try look(.primary, .promoted, primary: "west", otherMember: "- absent")
        #expect(look.sitePair?.other.role == nil)
        #expect(
            look.plan.blockers.map { "\($0)".contains("west has data, but no containers") } == [
                true
            ])
    }

    /// With a stale manifest and no answer from the new primary, the plan repaired the stopped members.
    @Test("a fenced site does not start as a primary", arguments: [Goal.manifest, .working(nil)])
    func fenced(goal: Goal) throws {
        #expect(
            outcome(try look(.primary, .unreachable, primary: "east", goal: goal, isFenced: true))
                == "site-role-conflict")
        #expect(
            outcome(try look(.primary, .standby, primary: "east", goal: goal, isFenced: true)) == ""
        )
    }

    @Test("promote also ends an interrupted switch, and fences an old primary that has come back")
    func promotionAfterwards() throws {
        #expect(
            outcome(try look(.stoppedBySwitch, .unreachable, primary: "east", goal: .sitePromoted))
                == "resume:east promote:east !data-loss !unfenced")
        #expect(
            outcome(try look(.promoted, .primary, primary: "east", goal: .sitePromoted))
                == "fence:west-1")
    }

    @Test("a site that was fenced during a switch starts its members, and then resumes Patroni")
    func stoppedWhilePaused() throws {
        let before = try look(.stoppedBySwitch, .promoted, primary: "west")
        var observed = before.observed
        let output =
            "member c0ffee exited postgres-1\nsaved \(State.stoppedBySwitch.configuration)\nsystem 7\n"
        observed.siteReadings?["a"] = try State.reading(output)
        let steps = try Planner.propose(
            desired: before.topology.desired, secrets: nil, observed: observed
        ).plan.steps
        let resume = try #require(steps.first { $0.id == "resume:east" })
        #expect(resume.after.contains("start:postgres-1"))
    }

    /// The apply after a killed one planned against the running switch, and then failed on the restarting site.
    @Test("an apply waits for a running switch, and for the old site to follow")
    func switchInProgress() throws {
        func look(_ own: String, secondsSincePromotion: Int) throws -> Look {
            let before = try self.look(.standby, .promoted, primary: "west")
            var observed = before.observed
            let settings = "config \(State.standby.configuration)\nsystem 7\n"
            observed.siteReadings?["a"] = try State.reading(
                "member c0ffee running postgres-1\n\(own)\(settings)")
            observed.siteReadings?["b"] = try State.reading(
                "member decade running postgres-2\n\(settings)")
            observed.siteReadings?["west:a"] = try State.reading(
                """
                member facade running west-1
                config \(State.promoted.configuration)
                recovery [false, null, \(1000 + secondsSincePromotion)]
                system 7
                """)
            return try Planner.propose(
                desired: before.topology.desired, secrets: nil, observed: observed)
        }
        let running = try look("switch running\n", secondsSincePromotion: 1)
        #expect(outcome(running) == "site-switch-pending")
        #expect(running.transition == "postgres-1 is still switching the sites")
        #expect(
            try look("", secondsSincePromotion: 20).transition
                == "east has not begun to follow west yet")
        #expect(try look("", secondsSincePromotion: 600).transition == nil)
    }

    /// After `docker compose down`, the plan recreated the old primary on its data.
    @Test("a site without containers does not start beside a primary", arguments: ["east", "west"])
    func withoutContainers(primary: String) throws {
        let before = try look(.primary, .promoted, primary: primary)
        var observed = before.observed
        observed.siteReadings?["a"] = try State.reading("member - absent postgres-1")
        (observed.members, observed.views, observed.configuration) = ([:], [:], nil)
        observed.nodes = observed.nodes.mapValues { reading in
            reading.map { node in
                var node = node
                node.containers.removeAll { $0.service.rawValue.hasPrefix("postgres") }
                return node
            }
        }
        let look = try Planner.propose(
            desired: before.topology.desired, secrets: nil, observed: observed)
        #expect(outcome(look) == (primary == "east" ? "site-role-conflict" : "container-missing"))
    }

    @Test("a promotion checks the other site again before it acts")
    func checkedAgain() throws {
        let planned = try look(.stoppedBySwitch, .standby, primary: "west")
        let action = try #require(planned.plan.steps.first { $0.id == "promote:west" }).action
        let effects = ActionEffects(planned.blueprint)
        guard
            case .command(_, let node)? = try effects.effects(of: action, seeing: planned.observed)
                .last
        else {
            Issue.record("the promotion is no command")
            return
        }
        #expect(node == "west:a")
        // The run kept the other site's first answer, so the check saw nothing new.
        var later = planned.observed
        later.take(
            action.traits(in: planned.topology).reads,
            from: try look(.primary, .standby, primary: "west").observed)
        #expect(throws: MissingFact("east is not a standby")) {
            try effects.effects(of: action, seeing: later)
        }
    }

    @Test(
        "verify passes only if it has seen the standby follow",
        arguments: [
            (State.standby, 7, Promise.Verdict.holds), (.standby, 8, .broken),
            (.unreachable, 7, .broken),
        ])
    func check(other: State, system: Int, verdict: Promise.Verdict) throws {
        let promises = try look(.primary, other, primary: "east", otherSystem: system).promises()
        #expect(promises.first { $0.code == .checkStandbySite }?.verdict == verdict)
    }

    @Test("the lag is known at both sites")
    func lag() throws {
        for pair in [
            try look(.standby, .primary, primary: "west"),
            try look(.primary, .standby, primary: "east"),
        ].map(\.sitePair) {
            #expect(pair?.lagBytes == .mebibytes(2) && pair?.lagSeconds == 30)
        }
    }
}
