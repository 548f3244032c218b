@testable import Core
import Testing

/// The mildest repair that works, by evidence, and what stops every plan.
@Suite struct RepairTests {
    /// A recovery failed although every step had succeeded, because its new replica had not reconnected yet.
    @Test("an apply waits for a replica that it started and that has lost its stream again")
    func lostStream() throws {
        var world = try converged()
        func awaits(_ name: MemberName) throws -> Bool {
            try world.look().awaitsStream(after: [.memberHealthy(name, maxLag: ByteCount(0))])
        }
        #expect(try !awaits("postgres-3"))
        world.change("postgres-3") { $0.replicationState = "in archive recovery" }
        #expect(try awaits("postgres-3"))
        #expect(try !awaits("postgres-2"))
        #expect(
            try world.look().awaitsStream(after: [.streaming("postgres-3", maxLag: ByteCount(0))]))
    }

    /// The switchover had happened, and an apply waited for ten minutes, with its lock.
    @Test("a switchover must not wait long for another replica that the new leader refuses")
    func refusedByNewLeader() throws {
        var world = try converged(leader: "postgres-2")
        func progress() -> Verdict {
            Rules.isMet(
                .leads("postgres-2"), topology: Topology(desired: world.desired, members: []),
                observed: world.observed)
        }
        #expect(progress() == .holds)
        // It has an archive to replay from.
        world.change("postgres-3") { $0.replicationState = "in archive recovery" }
        let waiting = "postgres-3 is replaying the WAL archive and is not streaming yet"
        #expect(progress() == .wait(waiting))
        let reason = #"no pg_hba.conf entry for replication connection from host "10.212.129.1""#
        world.observed.activity = ["postgres-3": .known(PostgresActivity(complaint: reason))]
        #expect(progress() == .failing("\(waiting): \(reason)", patience: .seconds(120)))
        // The archive may have what the leader has no more.
        let gone = "requested WAL segment 000000010000000000000007 has already been removed"
        world.observed.activity = ["postgres-3": .known(PostgresActivity(complaint: gone))]
        #expect(progress() == .wait("\(waiting): \(gone)"))
        let judge = Judge(Topology(desired: world.desired, members: []))
        #expect(judge.reasonNeeds(.leads("postgres-2")) == [.vitals])
    }

    @Test(
        "another password that is accepted must reach the database before any member starts with it"
    )
    func newPassword() throws {
        var world = try converged()
        world.secrets.values["replication"] = Secret("rotated")
        func plan(_ world: World, mayPauseWrites: Bool = true) throws -> Plan {
            try Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed,
                options: PlanOptions(accepting: [.passwords], mayPauseWrites: mayPauseWrites)
            ).plan
        }
        let accepted = try plan(world)
        #expect(accepted.blockers == [] && accepted.hazards == [.passwords])
        #expect(!accepted.description.contains("rotated"))
        let change = try #require(accepted.steps.firstIndex { $0.id == "passwords" })
        #expect(accepted.steps[change].action == .task(ChangePasswords(users: [.replication])))
        let recreated = accepted.steps.indices.filter {
            accepted.steps[$0].id.rawValue.hasPrefix("recreate:postgres")
        }
        #expect(recreated.count == 3 && recreated.allSatisfy { $0 > change })
        #expect(accepted.steps[recreated[0]].after.contains("passwords"))

        let record = try ChangePasswords.record(
            Planner.propose(
                desired: world.desired, secrets: world.secrets, observed: world.observed
            ).blueprint)
        // Only the leader still has the old one, and that is left for later.
        var almost = world
        for number in [2, 3] {
            almost.change(
                container: ServiceName("postgres-\(number)"), on: NodeName("node-\(number)")
            ) { $0.environment["PGPASSWORD_STANDBY"] = ObservedText("rotated") }
        }
        almost.change("node-1") {
            $0.files[record.path] = ObservedFile(record.content.reveal(), mode: 0o600)
        }
        #expect(try plan(almost).steps.contains { $0.id == "passwords" })
        let later = try plan(almost, mayPauseWrites: false).steps.map(\.id.rawValue)
        #expect(later.allSatisfy { $0.hasPrefix("write:") }, "\(later)")

        // It was cut off before any member was made anew. By the record the database has it already.
        var half = world
        half.change("node-2") {
            $0.files[record.path] = ObservedFile(record.content.reveal(), mode: 0o600)
        }
        #expect(try half.plan().blockers == [] && half.plan().hazards == [])
        #expect(try half.plan().steps.contains { $0.id == "passwords" })
        // Then the secret got its old value back: no container tells of the database's.
        half.secrets.values["replication"] = Secret("s3cret-standby")
        #expect(try half.plan().blockers.map(\.object) == ["crm"])
        #expect(try plan(half).steps.map(\.id) == ["passwords"])

        // After `docker compose down` the members would start with a password that the data does not have.
        var down = world
        for number in 1...3 {
            let node = NodeName("node-\(number)")
            down.removeContainer(of: MemberName("postgres-\(number)"), on: node)
        }
        #expect(
            try plan(down).blockers.map(\.seen).contains(
                "the manifest's secrets differ from the database's passwords, and there is no leader"
            ))

        // Spilo would write it otherwise than it is typed.
        world.secrets.values["replication"] = Secret("rot&ted")
        #expect(try plan(world).blockers.map(\.object) == ["secret replication"])
        // One that is not seen would be locked out.
        world.secrets.values["replication"] = Secret("rotated")
        world.lose("node-3", members: ["postgres-3"], etcd: ["etcd-3"])
        #expect(try !plan(world).steps.contains { $0.id == "passwords" })
    }
}
