@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("Logs of containers", .ownThreads)
struct LogRequestTests {
    private let request = LogRequest(
        [
            .init(name: "postgres-1", container: "c1", since: "2026-12-21T12:00:00Z"),
            .init(
                name: "postgres-1", container: "c1", isPostgres: true,
                since: "2026-12-21T12:00:00Z"),
            .init(name: "haproxy@db-1", container: "c2"),
        ], tail: 50)

    @Test("one question asks for all logs of a server")
    func question() throws {
        let text = try request.question(on: "db-1").script.get().text
        #expect(
            text.contains("docker logs --timestamps --since '2026-12-21T12:00:00Z' --tail 50 c1"))
        #expect(text.contains(" sh '2026-12-21 12:00:00' 50 "))
        #expect(text.contains("--tail 50 c2"))
    }

    @Test("each log by itself; Postgres' records may hold commas, quotes and line ends")
    func answer() {
        let answer = #"""
            log 0
            2026-12-21T12:00:01.500000000Z INFO: no action. I am (postgres-1), the leader
            log 1
             2026-12-21 12:00:01.250 UTC,"ada","shop",61,"10.0.0.9:40814",x.3d,3,"INSERT",2026-12-21 11:59:00 UTC,4/55,0,ERROR,23505,"duplicate key ""a,b""","Key exists.
             Twice.",,,,,"insert into a",,,"psql","client backend",,0
            log 2
            2026-12-21T12:00:01.100000000Z log 0
            2026-12-21T12:00:02.000000000Z
            Error response from daemon: the logging driver cannot be read
            """#
        #expect(
            request.lines(in: Array((answer + "\n").utf8)) == [
                [
                    LogLine(
                        time: "2026-12-21T12:00:01.500000000Z", source: "postgres-1",
                        text: "INFO: no action. I am (postgres-1), the leader")
                ],
                [
                    LogLine(
                        time: "2026-12-21T12:00:01.250Z", source: "postgres-1",
                        text: "ERROR (ada@shop): duplicate key \"a,b\"; DETAIL: Key exists. Twice.;"
                            + " STATEMENT: insert into a")
                ],
                [
                    LogLine(
                        time: "2026-12-21T12:00:01.100000000Z", source: "haproxy@db-1",
                        text: "log 0"),
                    LogLine(
                        time: "2026-12-21T12:00:02.000000000Z", source: "haproxy@db-1", text: ""),
                    LogLine(
                        time: "", source: "haproxy@db-1",
                        text: "Error response from daemon: the logging driver cannot be read"),
                ],
            ])
    }

    /// They were hours away from the others, and west of Greenwich `--since` showed none of them.
    @Test("Postgres' lines have the time of everybody's, whatever the zone of its log")
    func zone() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try writeProgram("#!/bin/sh\nshift 2\nexec \"$@\"\n", to: folder.appending(path: "docker"))
        try Data("log_timezone = 'America/New_York'\n".utf8)
            .write(to: folder.appending(path: "postgresql.conf"))
        let rest = #"EST,,,1,,,,,,,,LOG,00000,"ready""#
        try Data(
            "2026-12-21 06:59:59.000 \(rest)\n2026-12-21 07:00:01.250 \(rest)\n2026-12-21 $(touch x) y\n"
                .utf8
        ).write(to: folder.appending(path: "postgresql-1.csv"))
        let request = LogRequest(
            [
                .init(
                    name: "postgres-1", container: "c1", isPostgres: true,
                    since: "2026-12-21T12:00:00Z")
            ], tail: nil)
        let answer = try Running(
            ["/bin/sh", "-c", request.question(on: "db-1").script.get().text],
            environment: [
                "PATH": folder.path + ":/usr/bin:/bin", "PGDATA": folder.path,
                "PGLOG": folder.path,
            ]
        ).end()
        #expect(
            request.lines(in: answer.output.bytes).first?.first
                == LogLine(
                    time: "2026-12-21T12:00:01.250Z", source: "postgres-1", text: "LOG: ready"))
        #expect(!FileManager.default.fileExists(atPath: folder.appending(path: "x").path))
    }

    @Test("a log that docker does not let us read must not look empty")
    func refused() {
        let words = "Error response from daemon: container c1 is restarting"
        #expect(
            request.lines(in: Array("log 1\n\(words)\n".utf8))[1] == [
                LogLine(time: "", source: "postgres-1", text: words)
            ])
    }

    @Test("a failure is known by its word, not by a part of one")
    func errors() {
        func isError(_ text: String) -> Bool {
            LogLine(time: "", source: "", text: text).isError
        }
        #expect(isError("FATAL (a@b): no") && isError("[WARNING] (8) : Server is DOWN"))
        #expect(!isError("LOG: checkpoint complete") && !isError("errorless"))
        #expect(
            !isError(
                "LOG: statement: CREATE OR REPLACE VIEW public.failed_authentication_0 AS SELECT *"
                    + " FROM public.postgres_log_0 WHERE error_severity = 'FATAL';"))
        // Both come by the hundred where all is well.
        #expect(!isError("[WARNING]  (8) : Proxy read stopped (cumulated conns: FE: 12, BE: 0)."))
        #expect(
            !isError(
                "LOG: pg_auth_mon entry for user oid : 10 last_failed_attempt_at: 0;"
                    + " total_hba_conflicts: 0; other_auth_failures: 0"))
    }

    @Test("a moment is written as it is read")
    func moments() {
        for text in ["1970-01-01T00:00:00Z", "2024-02-29T23:59:59Z", "2026-12-21T11:05:09Z"] {
            #expect(Moments.seconds(of: text).map(Moments.text) == text)
        }
    }
}
