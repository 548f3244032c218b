import Testing

@testable import Core

@Suite("The errors in a container's log")
struct ErrorLogTests {
    private let success = "2027-01-05 03:00:00,100 INFO: no action. I am (postgres-2)"

    /// The continuing error after rounds of Patroni that each logged this line, and then rounds that did not.
    private func error(_ line: String, rounds: Int64, cleanRounds: Int64 = 0) -> String? {
        var log = ErrorLog()
        for round in 0..<rounds + cleanRounds {
            let age = (rounds + cleanRounds - round) * 10
            if round < rounds { log.add(line: "2027-01-05 03:00:00,000 " + line, age: age) }
            log.add(line: success, age: age)
        }
        return log.continuingError()
    }

    @Test("an error of Patroni counts after ten rounds, and until the first round without it")
    func rounds() {
        #expect(error("ERROR: no slots", rounds: 10) == "ERROR: no slots")
        #expect(error("ERROR: no slots", rounds: 9) == nil)
        #expect(error("ERROR: no slots", rounds: 30, cleanRounds: 1) == nil)
    }

    @Test(
        "messages about a client, a role change or an absent etcd member do not count",
        arguments: [
            "ERROR C-0x55d0: shop/app@10.0.0.9:4711 password authentication failed",
            "ERROR: Failed to get list of machines", "INFO: a client got ERROR: no table",
            "WARNING: Traceback (most recent call last):",
            #"{"level":"warn","caller":"auth/store.go:1175","msg":"ignoring common name in gRPC-gateway proxy request"}"#,
            "2027/01/08 19:28:25 ERROR: Failed to decode request: http: invalid Read on closed Body",
            "[WARNING] (8) : Server pg_write/postgres-2 is DOWN, reason: Layer7 wrong status, code: 503",
        ])
    func harmless(line: String) {
        #expect(error(line, rounds: 30) == nil)
    }

    @Test("a failed request to etcd counts only if every round has one")
    func etcd() {
        let line = "ERROR: Request to server failed"
        #expect(error(line, rounds: 10) == line)
        var log = ErrorLog()
        for age: Int64 in [250, 190, 130, 70, 10] { log.add(line: line, age: age) }
        #expect(log.continuingError() == nil)
    }

    @Test("in other logs, an error counts if it has lasted and its repetition is not overdue")
    func steady() {
        func error(ages: [Int64]) -> String? {
            var log = ErrorLog()
            for age in ages { log.add(line: #"{"level":"error","msg":"no disk"}"#, age: age) }
            return log.continuingError()
        }
        #expect(error(ages: [250, 190, 130, 70, 10]) == "no disk")
        #expect(error(ages: [200, 170, 140, 110, 80]) == nil)
        #expect(error(ages: [5, 4, 3, 2, 1, 0]) == nil)
        #expect(error(ages: [302, 301, 300, 2, 1, 0]) == nil)
    }

    @Test("a warning counts after more repetitions than an error, and an error comes first")
    func warnings() {
        #expect(error("WARNING: Loop time exceeded", rounds: 10) == "WARNING: Loop time exceeded")
        var log = ErrorLog()
        for age in stride(from: Int64(300), through: 140, by: -20) {
            log.add(line: "WARNING DNS lookup failed", age: age - 140)
        }
        #expect(log.continuingError() == nil)
        log.add(line: "WARNING DNS lookup failed", age: 1)
        #expect(log.continuingError() == "WARNING DNS lookup failed")
        for age: Int64 in [250, 190, 130, 70, 10] { log.add(line: "ERROR no memory", age: age) }
        #expect(log.continuingError() == "ERROR no memory")
    }

    @Test(
        "etcd's delays count from half a second",
        arguments: [
            ("499.9ms", nil), ("12.5µs", nil), ("612.3ms", "612 ms"), ("2.71s", "2 s"),
            ("1m3.2s", "1 min"),
        ] as [(String, String?)])
    func delays(took: String, shown: String?) {
        var log = ErrorLog()
        for age in stride(from: Int64(200), through: 0, by: -20) {
            log.add(line: #"{"level":"warn","msg":"slow fdatasync","took":"\#(took)"}"#, age: age)
        }
        #expect(log.continuingError() == shown.map { "slow fdatasync (\($0))" })
    }

    @Test("an error that comes in bursts continues during its usual pause")
    func bursts() {
        func error(sinceLast: Int64) -> String? {
            var log = ErrorLog()
            for start: Int64 in [180, 120, 60, 0] {
                for second: Int64 in [2, 1, 0] {
                    log.add(line: "ERROR: x", age: sinceLast + start + second)
                }
            }
            return log.continuingError()
        }
        #expect(error(sinceLast: 55) == "ERROR: x")
        #expect(error(sinceLast: 70) == nil)
    }

    @Test("a connection that flaps every two minutes counts, unless a restart explains it")
    func flapping() {
        var log = ErrorLog()
        for age: Int64 in [580, 460, 340, 220, 100] {
            log.add(line: "[WARNING] Server pg_write/postgres-1 is DOWN: Layer7 timeout", age: age)
        }
        #expect(log.continuingError() != nil)
        #expect(log.continuingError(inLast: 500) == nil)
    }

    @Test("an error of Patroni counts although rounds without it lie between")
    func intermittent() {
        var log = ErrorLog()
        for age in stride(from: Int64(300), through: 0, by: -10) {
            if age % 60 == 30 { log.add(line: "ERROR: no slots", age: age) }
            log.add(line: success, age: age)
        }
        #expect(log.continuingError() == "ERROR: no slots")
    }

    @Test("restarts of PostgreSQL in a running container count")
    func restarts() {
        #expect(
            error("INFO: postmaster pid=77", rounds: 20) == "Patroni keeps restarting PostgreSQL")
        #expect(error("INFO: postmaster pid=77", rounds: 3) == nil)
    }

    @Test("each line belongs to its container")
    func containers() {
        let round = "a1 1970-01-02T00:00:00.1Z ERROR: x\na1 1970-01-02T00:00:00.2Z \(success)\n"
        let output = "86405\n" + String(repeating: round, count: 10) + "b2 broken\n"
        let errors = ErrorLog.logs(in: Array(output.utf8)).compactMapValues { $0.continuingError() }
        #expect(errors == ["a1": "ERROR: x"])
    }
}
