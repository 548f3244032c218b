@testable import LibSSH2
import Testing

struct KeepAliveTests {
    /// libssh2 forgets the rest of one that it could send a part of, and the connection is of no use then.
    @Test("a sign of life must wait until there is room for all of it")
    func room() throws {
        let pair = try Descriptor.Pair()
        let session = try Session(socket: pair.near, limits: SSHLimits())
        // It greets, and waits for the other side's greeting.
        #expect(try session.handshake() == .again)
        let filling = [UInt8](repeating: 0, count: 4096)
        while case .moved = pair.near.send(filling[...]) {}
        try session.keepAlive(wantsAnswer: false)
        #expect(!session.isBlockedSending)
        pair.far.drain()
        try session.keepAlive(wantsAnswer: false)
        var sent: [UInt8] = []
        guard case .moved = pair.far.read(appendingTo: &sent, atMost: 4096) else {
            Issue.record("none was sent once there was room")
            return
        }
    }
}
