@testable import Core
import FoundationEssentials
import TestCluster
import Testing

/// All that a new act is.
private struct Defragment: Action.Task {
    var member: EtcdName

    var json: JSONValue { .term("etcd", verb: "defragment", etcd: member) }

    func traits(in topology: Topology) -> Traits {
        Traits(.change, member.service, on: topology.node(of: member), "defragment")
    }

    func effects(_ facts: Facts) throws -> [Effect] {
        let place = try facts.seen(member)
        let script = "docker exec \(try ShellWord.quote(place.container.id)) etcdctl defrag\n"
        return [.command("defragment \(member)", script, limit: .seconds(60), on: place.node)]
    }
}

@Suite("Acts that are types of their own")
struct TaskTests {
    private static func plan(_ member: EtcdName) -> Plan {
        let step = Scenario.step(
            "defragment", .task(Defragment(member: member)), [.broken("half of it is free")])
        return Plan(cluster: "shop", steps: [step])
    }

    @Test("a new one must be shown, saved and compared without an entry in any list")
    func isKnown() throws {
        let (plan, other) = (Self.plan("etcd-1"), Self.plan("etcd-2"))
        #expect(plan == Self.plan("etcd-1") && plan != other)
        let text = PlanText.render(PlanReport(plan, in: Scenario.topology))
        #expect(text.contains("  ~ etcd-1  on hil-1  defragment"))
        let json = PlanJSON.value(plan, in: Scenario.topology)
        #expect(try JSONSchema.published("plan").faults(of: json) == [])
        let reviewed = try #require(try ReviewedPlan.all(json: json.canonicalText).first)
        #expect(reviewed == ReviewedPlan(plan, in: Scenario.topology))
        let differences = PlanComparison.differences(
            reviewed: reviewed, current: ReviewedPlan(other, in: Scenario.topology))
        #expect(
            differences.map(\.line) == [
                #"defragment: action.etcd_member: reviewed "etcd-1", now "etcd-2""#
            ])
    }

    @Test("each must have an example for the tests")
    func examples() throws {
        let folder = JSONSchema.project.appending(path: "Sources/Core").path
        let files = try FileManager.default.subpathsOfDirectory(atPath: folder)
        let found = try files.filter { $0.hasSuffix(".swift") }.flatMap { path in
            try String(contentsOfFile: "\(folder)/\(path)", encoding: .utf8)
                .matches(of: #/struct (\w+): (?:Action\.|Catalog)Task\b/#).map { String($0.1) }
        }
        let known = Set(Scenario.everyAction.compactMap(\.task).map { "\(type(of: $0))" })
        #expect(found.count >= known.count)
        for name in found {
            #expect(known.contains(name), "Scenario.everyAction has no example of \(name): add one")
        }
    }

    @Test("each must be performed on the server of what it is about")
    func effects() throws {
        let secrets = Secrets([
            "superuser": Secret("a"), "replication": Secret("b"), "patroni": Secret("c"),
        ])
        let desired = Scenario.topology.desired
        let observed = try Observed(matching: desired, secrets: secrets)
        let blueprint = try Planner.propose(
            desired: desired, secrets: secrets, observed: observed
        ).blueprint
        // `CertificateTests` has a cluster with an authority, `BackupTests` one with backups, and `SitesTests` two sites.
        let tasks = Scenario.everyAction.filter {
            $0.task != nil && !($0.task is GiveCertificates) && !($0.task is CheckStore)
                && !($0.task is UseOtherSecrets) && !($0.task is BackUpWithNewKey)
                && $0.task?.json["type"] != .string("site")
        }
        let done = try (tasks + [.task(Defragment(member: "etcd-1"))]).flatMap {
            try ActionEffects(blueprint).effects(of: $0, seeing: observed)
        }
        let summaries = done.map { effect in
            if case .command(let command, let node) = effect {
                "\(command.summary) on \(node)"
            } else if case .transfer(let transfer) = effect {
                "transfer from \(transfer.source) to \(transfer.node)"
            } else {
                "\(effect)"
            }
        }
        #expect(
            summaries == [
                "save a snapshot of etcd-1 on hil-1",
                "restart etcd-1 as a single-member etcd cluster on hil-1",
                "check for v2 API keys in etcd-1 on hil-1", "compact etcd's key history on hil-1",
                "defragment the database of etcd-1 on hil-1",
                "disarm etcd's alarm to allow writes again on hil-1",
                "write compose.yaml on hil-1", "recreate etcd-1 on hil-1",
                "set the peer URL of etcd-1 to https://10.0.0.1:2380 on hil-1",
                "remove the firewall on hil-1", "remove etcd-1 on hil-1",
                "remove crm_etcd-1 on hil-1",
                "write state/catalog.json on hil-1", "role web: create on hil-1",
                "write state/catalog.json on hil-1", "database shop: create on hil-1",
                "write state/catalog.json on hil-1", "database shop: drop on hil-1",
                "write state/catalog.json on hil-1", "role web: drop on hil-1",
                "write state/catalog.json on hil-1", "role web: stop managing on hil-1",
                "drop matriarch_pooler on hil-1", "write state/statements.json on hil-1",
                "tools: install on hil-1",
                "write state/maintenance.json on hil-1", "clear the leader state of shop on hil-1",
                "move the data of postgres-1 aside on hil-1",
                "drop the rollback's slot on hil-2", "write state/migration.json on hil-1",
                "migration: move writes from the source to the cluster on hil-1",
                "run pg_upgrade --check for PostgreSQL 18 on hil-1",
                "watch for replication consumers on hil-1", "upgrade to PostgreSQL 18 on hil-1",
                "collect planner statistics on hil-1",
                "compare with the old version, and update the extensions on hil-1",
                "set the data of postgres-2 aside on hil-2",
                "select the version of postgres-2 on hil-2",
                "write state/restore.json on hil-1", "write state/kept.json on hil-1",
                "write state/upgrade.json on hil-1", "bring back the data of postgres-2 on hil-2",
                "begin the timeline of postgres-1 on hil-1",
                "check the timeline of postgres-1 on hil-1",
                "recreate the slot of postgres-2 on hil-1", "stop postgres-1 on hil-1",
                "reconnect etcd-1 on hil-1",
                "change passwords on hil-1",
                "write env/passwords.json on hil-1", "write env/passwords.json on hil-2",
                "load the settings of postgres-1 on hil-1",
                "load the settings of postgres-2 on hil-2",
                "load the settings of postgres-3 on hil-1", "write state/database.json on hil-1",
                "prepare the database on hil-1",
                "write state/database.json on hil-1", "run a checkpoint on postgres-1 on hil-1",
                "check the image ghcr.io/zalando/spilo-17:4.0-p3 for PostgreSQL 18 on hil-1",
                "query every database of postgres-1 on hil-1", "transfer from hil-2 to hil-1",
                "build the image on hil-1", "write state/catalog.json on hil-1",
                "database shop: close new tables on hil-1",
                "save the current logins on hil-1",
                "create a backup on hil-1", "restore postgres-1 to latest on hil-1",
                "bring back the data of postgres-2 on hil-2",
                "check that the backups reach the target on hil-1",
                "defragment etcd-1 on hil-1",
            ])
    }
}
