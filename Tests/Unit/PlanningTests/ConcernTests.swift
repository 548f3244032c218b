@testable import Core
import Testing

/// The verdict that wakes people: each trouble, the concern that tells of it, and how `status` ends.
/// "shop is healthy" and exit 0 stood over most of these.
@Suite("What somebody has to see to")
struct ConcernTests {
    /// Disks of each size: some GiB, or a part of it.
    @Test(
        "a disk must be told of in time, and a large one not too early",
        arguments: [
            (4, 20, .warning), (6, 20, nil), (0, 20, .critical), (99, 1000, .warning),
            (110, 1000, nil), (25, 1000, .warning), (19, 1000, .critical), (300, 10_000, nil),
            // All of it may be free.
            (3, 4, nil), (1, 1, nil), (0, 4, .critical),
        ] as [(Int64, Int64, Concern.Level?)])
    func disks(free: Int64, size: Int64, level: Concern.Level?) {
        let room = DiskRoom(free: .mebibytes(free << 10), size: .mebibytes(size << 10))
        #expect(room.level == level)
    }

    /// It was told until somebody made the container anew.
    @Test("memory that ran out must be told for a week, and as long as nobody knows since when")
    func memory() throws {
        func isTold(_ service: ServiceName, for seconds: Int64?) throws -> Bool {
            var world = try converged()
            world.change("node-2") { (node: inout ObservedNode) in node.clock = 9_000_000 }
            world.change(container: service, on: "node-2") {
                $0.isOutOfMemory = true
                $0.startedAt = seconds.map { 9_000_000 - $0 }
            }
            if service == "postgres-2" {
                // Its container may be older.
                world.change(container: service, on: "node-2") { $0.startedAt = 0 }
                var activity = PostgresActivity(isKnown: true)
                activity.calm = seconds
                world.observed.activity = ["postgres-2": .known(activity)]
            }
            return try world.plan().concerns.contains { $0.kind == .crash }
        }
        for service: ServiceName in ["postgres-2", "haproxy"] {
            #expect(try isTold(service, for: 7 * 86_400 - 1))
            #expect(try !isTold(service, for: 7 * 86_400))
            #expect(try isTold(service, for: nil))
        }
    }

    /// Whoever writes a manifest could try guesses: a gap would tell which one is a password.
    @Test("only what servers say may have gaps in a plan without secrets")
    func gaps() throws {
        let redactor = Redactor(Secrets(["a": Secret("hunter22")]))
        let concern = Concern(
            code: nil, .replica, .warning, .other("hunter22"), "hunter22 ", quote: "says hunter22")
        #expect(concern.quoteRedacted(by: redactor).text == "hunter22 says (sensitive)")
        #expect(!concern.redacted(by: redactor).text.contains("hunter22"))
    }
}
