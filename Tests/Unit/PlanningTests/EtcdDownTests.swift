@testable import Core
import Testing

/// Members of etcd that are down and differ from the manifest come back in one apply (S11).
@Suite struct EtcdDownTests {
    /// Nothing else asks for the quorum that it may be a part of by then (S5).
    @Test("a member that came back since the plan must not be taken down as one that is down")
    func cameBack() throws {
        var world = try converged()
        let address = ContainerAddress("etcd-2", on: "node-2")
        let topology = Topology(desired: world.desired, members: [])
        func verdict() -> Verdict {
            Rules.check(.containerDown(address), topology: topology, observed: world.observed)
        }
        func start(_ secondsAgo: Int64) {
            world.change(container: "etcd-2", on: "node-2") { $0.startedAt = 10_000 - secondsAgo }
        }
        // One that fails again and again runs for moments, too.
        start(14)
        #expect(verdict() == .wait("the container of \(address) is running again"))
        // It was waited for until the step's limit.
        start(15)
        #expect(
            verdict()
                == .refused(
                    "etcd-2 is running and responding again, so it was not changed. Run plan again"
                ))
        let answer = world.observed.etcd["etcd-2"]
        world.observed.etcd["etcd-2"] = .unreachable("refused")
        #expect(verdict() == .wait("the container of \(address) is running again"))
        world.observed.etcd["etcd-2"] = answer
        for state in [ContainerState.exited, .restarting, .created, .dead] {
            world.change(container: "etcd-2", on: "node-2") { $0.state = state }
            #expect(verdict() == .holds)
        }
        world.lose("node-2", members: [], etcd: [])
        #expect(verdict() == .wait("the container of \(address) could not be checked"))
        #expect(Rules.needs(.containerDown(address)) == [.node("node-2"), .etcd])
    }
}
