@testable import Core
import Testing

@Suite("What runs on the servers before a cluster's first start")
struct NeighbourTests {
    @Test("one port at two addresses must be no collision")
    func ports() {
        let inside = PortMapping(hostAddress: "10.0.0.11", host: 5000, container: 80)
        #expect(
            !inside.collides(
                with: PortMapping(hostAddress: "127.0.0.1", host: 5000, container: 80)))
    }
}
