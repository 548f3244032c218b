@testable import Core
import Synchronization
import Testing

@testable import simulate

@Suite("The check after an apply")
struct FinalCheckTests {
    /// Agrees to the plan, and counts the observations since its last step.
    private final class User: OperationUser {
        let interrupts = AsyncStream<Void> { _ in }
        let observations = Mutex<Int?>(nil)
        let author: Author

        init(_ author: Author) { self.author = author }
        func tell(_ event: ApplyEvent) {
            if case .ended = event { observations.withLock { $0 = 0 } }
        }
        func consent(to _: Look) -> ApplyRequest? {
            ApplyRequest(.unattended, accepted: [], patience: .zero, author: author)
        }
    }

    @Test("only a lasting probe failure fails the apply", arguments: [(2, true), (Int.max, false)])
    func failedProbes(count: Int, succeeds: Bool) async throws {
        let outcome = try await apart {
            let world = try ClusterSimulation.settled(.threeServers).world
            let time = VirtualTime(startingAt: world.now)
            let servers = Controller(1, in: Simulated(world, time: time))
            var desired = Shape.threeServers.desired
            desired.postgres.resources.memory = .mebibytes(2048)
            let process = Process(desired: desired, controller: servers)
            let user = User(process.author)
            let session = PlanningSession(
                desired, Shape.secrets, time: time,
                key: ContentKey(desired.name, Shape.secrets, cost: 2),
                readings: {
                    Observer(of: $0.desired, placed: $0.members, nodes: servers, web: servers)
                },
                observe: {
                    var observed = await Observer(of: process.desired, nodes: servers, web: servers)
                        .observe($0)
                    let fails = user.observations.withLock { made in
                        made? += 1
                        return made.map { $0 <= count } ?? false
                    }
                    if fails { observed.etcd["etcd-3"] = .unreachable("timed out") }
                    return observed
                })
            return time.run { () async -> String in
                do {
                    try await process.engine(session, for: user).run(accepting: [])
                    return "succeeded"
                } catch { return "\(error)" }
            } ?? ""
        }
        #expect(succeeds ? outcome == "succeeded" : outcome.contains("etcd-3"), "\(outcome)")
    }
}
