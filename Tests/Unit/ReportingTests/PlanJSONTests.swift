@testable import Core
import FoundationEssentials
import Testing

@Suite("The plan as JSON")
struct PlanJSONTests {
    @Test("every action, guard, condition, cause and note fits the published schema")
    func schemaFits() throws {
        let text = PlanJSON.render(Scenario.everything, in: Scenario.topology)
        let value = try JSONDecoder().decode(JSONValue.self, from: Data(text.utf8))
        #expect(try JSONSchema.published("plan").faults(of: value) == [])
    }

    @Test("another content of the same file is another plan, though every path is the same")
    func otherContent() {
        func plan(_ fingerprint: String) -> ReviewedPlan {
            var plan = Plan(cluster: "shop")
            plan.steps = [
                Step(
                    id: "reload:haproxy@hil-1",
                    action: .container(
                        .reload(), ContainerAddress(HAProxy.service, on: "hil-1"), .component),
                    causes: [],
                    done: .commandSucceeded, limit: .seconds(1),
                    contents: ["haproxy/haproxy.cfg": fingerprint])
            ]
            return ReviewedPlan(plan, in: Scenario.topology)
        }
        #expect(
            PlanComparison.differences(reviewed: plan("aa"), current: plan("bb")).map(\.line) == [
                "reload:haproxy@hil-1: the content of haproxy/haproxy.cfg has changed since the review"
            ])
        #expect(PlanComparison.differences(reviewed: plan("aa"), current: plan("aa")) == [])
    }

    @Test("the schema refuses a field that the plan does not have")
    func schemaRefuses() throws {
        guard case .object(var fields) = PlanJSON.value(Scenario.rolling, in: Scenario.topology)
        else {
            Issue.record("not an object")
            return
        }
        fields["surprise"] = .bool(true)
        #expect(
            try JSONSchema.published("plan").faults(of: .object(fields)) == ["$: fits 0 of oneOf"])
    }

    @Test("one plan has one text, whatever the order of its sets")
    func stable() {
        let texts = (0..<20).map { _ in
            PlanJSON.render(Scenario.everything, in: Scenario.topology)
        }
        #expect(Set(texts).count == 1)
    }

    @Test("a step tells its action, its causes and what it waits for")
    func step() throws {
        let value = PlanJSON.value(Scenario.rolling, in: Scenario.topology)
        guard case .array(let steps) = value["steps"] else {
            Issue.record("no steps")
            return
        }
        #expect(
            steps[4].prettyText == """
                {
                  "action": {
                    "from": "postgres-1",
                    "to": "postgres-2",
                    "type": "patroni",
                    "verb": "switchover"
                  },
                  "after": [
                    "recreate:postgres-2"
                  ],
                  "causes": [
                    {
                      "text": "leads and has to be recreated",
                      "type": "topology"
                    }
                  ],
                  "change": "change",
                  "disruption": "write_pause",
                  "done": {
                    "type": "command_succeeded"
                  },
                  "guards": [
                    {
                      "type": "cluster_settled"
                    }
                  ],
                  "hazards": [],
                  "id": "switchover:postgres-1",
                  "is_placed": false,
                  "limit_seconds": 600,
                  "node": "hil-1",
                  "object": "postgres-1",
                  "summary": "postgres-1: switch over to postgres-2",
                  "verb": "switch over to postgres-2"
                }

                """)
    }
}

@Suite("A reviewed plan against the plan of the moment")
struct PlanComparisonTests {
    private func differences(_ reviewed: Plan, _ current: Plan) throws -> [String] {
        let saved = try #require(
            try ReviewedPlan.all(json: PlanJSON.render(reviewed, in: Scenario.topology)).first)
        return PlanComparison.differences(
            reviewed: saved, current: ReviewedPlan(current, in: Scenario.topology)
        ).map(\.line)
    }

    @Test("the same plan, written and read back, does not differ from itself")
    func same() throws {
        #expect(try differences(Scenario.rolling, Scenario.rolling) == [])
        #expect(try differences(Scenario.everything, Scenario.everything) == [])
    }

    /// It waited for a lock, and then undid a colleague's edit where its plan had written two files.
    @Test("who waited for a lock may do what is left of a plan, and no more")
    func leftOver() {
        let shown = ReviewedPlan(Scenario.rolling, in: Scenario.topology)
        func isLess(
            _ plan: Plan, _ agreement: ApplyRequest.Agreement = .unattended, hasWaited: Bool = true
        ) -> Bool {
            let order = ApplyRequest(
                agreement, accepted: [], patience: .zero, author: Author(apply: "a", who: "b"))
            return order.allows(
                PlanComparison.differences(
                    reviewed: shown, current: ReviewedPlan(plan, in: Scenario.topology)),
                hasWaited: hasWaited)
        }
        #expect(isLess(Scenario.rolling, .answered))
        var now = Scenario.rolling
        let done = now.steps.removeFirst().id
        for index in now.steps.indices { now.steps[index].after.removeAll { $0 == done } }
        #expect(isLess(now))
        #expect(!isLess(now, .answered, hasWaited: false))
        now.steps.append(
            Scenario.step(
                "restart:postgres-2", Scenario.member(.restart, "postgres-2"), [.broken("x")]))
        #expect(!isLess(now))
        #expect(isLess(now, hasWaited: false))
    }

    /// It was read as 1, and no apply took the plan.
    @Test("a setting of 1.0 must be the same once it is read back")
    func wholeFraction() throws {
        var plan = Scenario.rolling
        plan.steps[0].action = .patroni(.configure(.object(["a": .double(1)])))
        #expect(try differences(plan, plan) == [])
    }

    @Test("a difference is said step by step and field by field")
    func differ() throws {
        var now = Scenario.rolling
        now.steps.removeFirst()
        now.steps[2].causes = [.broken("exited (137)")]
        now.steps[3].action = .patroni(.switchover(from: "postgres-1", to: "postgres-4"))
        now.steps.append(
            Scenario.step(
                "restart:postgres-2", Scenario.member(.restart, "postgres-2"), [.broken("x")]))
        #expect(
            try differences(Scenario.rolling, now) == [
                "pull:hil-1: was reviewed, but is no longer planned",
                #"recreate:postgres-2: environment.TZ from: reviewed "", now (absent)"#,
                #"recreate:postgres-2: environment.TZ to: reviewed "UTC", now (absent)"#,
                #"recreate:postgres-2: image from: reviewed "ghcr.io/zalando/spilo-17:4.0-p2", now (absent)"#,
                #"recreate:postgres-2: image to: reviewed "ghcr.io/zalando/spilo-17:4.0-p3", now (absent)"#,
                #"switchover:postgres-1: action.to: reviewed "postgres-2", now "postgres-4""#,
                "restart:postgres-2: is now planned, but was not reviewed",
            ])
    }

    @Test("evidence worded otherwise is not a difference; a new hazard is, and what is held")
    func evidence() throws {
        var reviewed = Scenario.rolling
        reviewed.steps[2].causes = [.broken("lags 123 bytes")]
        var current = reviewed
        current.steps[2].causes = [.broken("lags 124 bytes")]
        #expect(try differences(reviewed, current) == [])
        current.steps[2].hazards = [.singleCopy]
        current.steps[2].holds = [Hold("clients wait", on: "hil-1", take: "a", release: "b")]
        #expect(
            try differences(reviewed, current) == [
                "add:postgres-4: hazards: reviewed [], now [\"single-copy\"]",
                "add:postgres-4: holds: reviewed (absent), now"
                    + #" [{"node":"hil-1","text":"clients wait"}]"#,
            ])
    }

    /// An impostor only has to look empty to be sent every secret of a first bootstrap.
    @Test("the same steps for another server are another plan")
    func otherServer() throws {
        func reviewed(_ node: Node) throws -> ReviewedPlan {
            var topology = Scenario.topology
            topology.desired.nodes[0] = node
            return try #require(
                try ReviewedPlan.all(json: PlanJSON.render(Scenario.rolling, in: topology)).first)
        }
        let node = Node(
            name: "hil-1", address: "203.0.113.51",
            ssh: SSHSettings(port: 2222, fingerprint: "SHA256:aa"))
        var other = node
        other.address = "203.0.113.99"
        other.ssh = SSHSettings(port: 2222, fingerprint: "SHA256:bb", jump: "gate")
        other.ssh.knownHostsIdentity = "theirs"
        #expect(
            PlanComparison.differences(reviewed: try reviewed(node), current: try reviewed(other))
                .map(\.line) == [
                    #"node hil-1: address: reviewed "203.0.113.51", now "203.0.113.99""#,
                    #"node hil-1: known_hosts: reviewed (absent), now "theirs""#,
                    #"node hil-1: ssh.fingerprint: reviewed "SHA256:aa", now "SHA256:bb""#,
                    #"node hil-1: ssh.jump: reviewed (absent), now "gate""#,
                ])
    }

    @Test("another cluster's plan is not applied")
    func otherCluster() throws {
        var other = Scenario.rolling
        other.cluster = "bakery"
        #expect(
            try differences(Scenario.rolling, other) == [
                "the reviewed plan is for shop, but this plan is for bakery"
            ])
    }

    @Test(
        "a file that is not a plan of a version known here is refused with the reason",
        arguments: [
            ("{", "is not JSON"),
            ("{}", "is not a plan: it has no format_version (expected 1.0)"),
            (
                #"{"format_version":"2.0","cluster":"shop","steps":[]}"#,
                "has format_version 2.0; this program reads 1.0"
            ),
            (
                #"{"format_version":"1.3","cluster":"shop"}"#,
                "is not a complete plan: the field cluster or steps is missing"
            ),
            (
                #"{"format_version":"1.0","cluster":"shop","steps":[{"id":"a"}]}"#,
                "step 1 has no id or no action"
            ),
            (
                #"{"format_version":"1.0","cluster":"a","steps":[{"id":"create:e@n","action":"#
                    + #"{"node":"n","service":"e","type":"create_container"}}]}"#,
                "step 1 has no id or no action"
            ),
        ])
    func malformed(text: String, reason: String) {
        do throws(UnreadableFile) {
            _ = try ReviewedPlan.all(json: text)
            Issue.record("it was read as a plan")
        } catch {
            #expect(error.text == reason)
        }
    }
}
