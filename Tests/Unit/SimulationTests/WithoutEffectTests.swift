@testable import Core
import Testing

@testable import simulate

/// The servers' kernel has no limits of memory, so docker keeps none, however often it is told.
@Suite("A container that cannot become as declared")
struct WithoutEffectTests {
    private struct Outcome: Sendable {
        /// Of each apply, the steps that its first plan had.
        var steps: [[String]] = []
        /// Of each apply, the containers that were there after it, and which of them were noted.
        var containers: [[String]] = []
        var noted: [[String]] = []
        var violations: [String] = []
    }

    private func applying(interruptedAfter: Duration? = nil) async throws -> Outcome {
        try await apart {
            var world = try ClusterSimulation.settled(.threeServers).world
            world.hasMemoryLimits = false
            let time = VirtualTime(startingAt: world.now)
            let simulated = Simulated(world, time: time)
            var desired = Shape.threeServers.desired
            desired.postgres.resources.memory = .mebibytes(2048)
            let wanted = desired
            return time.run { () async -> Outcome in
                var outcome = Outcome()
                for round in 0..<3 {
                    var process = Process(
                        desired: wanted, controller: Controller(round, in: simulated),
                        isUnattended: true)
                    if round == 0 { process.interruptedAfter = interruptedAfter }
                    outcome.steps.append(await process.run().steps)
                    await time.sleep(for: .seconds(60))
                    simulated.look { world in
                        let servers = world.servers.sorted { $0.key < $1.key }.map(\.value)
                        let containers = servers.flatMap(\.allContainers)
                        outcome.containers.append(containers.map(\.id))
                        outcome.noted.append(
                            containers.filter { container in
                                let path = TriedChanges.note.of(container.spec.service).path
                                return servers.contains { $0.files[path] != nil }
                            }.map(\.id))
                        outcome.violations = world.oracle.violations
                    }
                }
                return outcome
            } ?? Outcome()
        }
    }

    @Test("is made anew once, and no later apply has anything to do")
    func once() async throws {
        let outcome = try await applying()
        #expect(outcome.violations == [])
        #expect(outcome.steps.first?.count { $0.hasPrefix("recreate:") } == 3)
        #expect(outcome.steps.dropFirst() == [[], []])
        #expect(outcome.noted.last?.count == 3)
    }

    @Test("is made anew once also where that apply was cut short")
    func cutShort() async throws {
        let outcome = try await applying(interruptedAfter: .seconds(5))
        #expect(outcome.violations == [])
        let (first, last) = (outcome.noted.first ?? [], outcome.containers.last ?? [])
        #expect((1...2).contains(first.count))
        #expect(Set(first).isSubset(of: last))
        #expect(outcome.steps.last == [])
    }
}
