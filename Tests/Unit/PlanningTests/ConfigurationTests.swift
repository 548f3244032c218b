@testable import Core
import Testing

/// Dynamic configuration and restarts in Patroni's order.
@Suite struct ConfigurationTests {
    private func parameters(_ values: [String: JSONValue]) -> JSONValue {
        .object(["postgresql": .object(["parameters": .object(values)])])
    }

    @Test("a setting that is not set must count with Patroni's default, also when it is deleted")
    func defaults() throws {
        func change(
            _ name: String, _ old: JSONValue?, _ new: JSONValue?
        ) throws -> ConfigurationChange {
            try #require(
                ConfigurationDifference.leaves(
                    of: parameters([name: new ?? .null]),
                    live: parameters(old.map { [name: $0] } ?? [:])
                ).first)
        }
        #expect(try change("max_connections", nil, .int(50)).primaryFirst)
        #expect(try change("max_connections", nil, .int(200)).standbysFirst)
        #expect(try change("max_connections", .int(200), nil).primaryFirst)
        #expect(try change("max_connections", .string("200"), .null).primaryFirst)
        #expect(try change("max_connections", .int(50), nil).standbysFirst)
        #expect(try change("max_worker_processes", .int(8), nil).primaryFirst == false)
        #expect(try change("max_worker_processes", .int(8), nil).standbysFirst == false)
        #expect(try change("max_locks_per_transaction", nil, .int(63)).primaryFirst)
        #expect(try change("max_prepared_transactions", nil, .int(1)).standbysFirst)
        #expect(try change("max_wal_senders", .int(11), nil).primaryFirst)
        #expect(try change("wal_buffers", .int(11), nil).primaryFirst == false)
    }

    @Test("a list of the configuration that differs in how its numbers are written was set anew")
    func numbersInLists() throws {
        var world = try converged()
        func configuration(_ weights: [JSONValue]) -> JSONValue {
            .object([
                "ttl": .int(30),
                "slots": .array([.object(["weights": .array(weights), "on": .bool(true)])]),
            ])
        }
        world.desired.postgres.configuration = configuration([.double(1), .double(0.5)])
        world.observed.configuration = .known(configuration([.int(1), .double(0.5)]))
        #expect(try world.plan().steps.isEmpty)
        world.observed.configuration = .known(configuration([.int(1), .double(0.5), .int(2)]))
        #expect(try world.plan().steps.map(\.id) == ["configure"])
    }
}
