@testable import Core
import Foundation
import TestProcesses
import Testing

/// A container whose programs, `docker` too, are in a folder of this machine.
private struct Container: NodeReader {
    let folder: URL

    func ask(_ query: Query, on node: NodeName) async throws(NoAnswer) -> CommandResult {
        do {
            let outcome = try Running(
                ["/bin/sh", "-c", query.script.text],
                environment: [
                    "PATH": folder.path + ":/usr/bin:/bin", "PGLOG": folder.path,
                    "PGDATA": folder.path,
                ]
            ).end()
            return CommandResult(
                status: .exited(outcome.status), output: outcome.output.bytes,
                errors: outcome.errors.bytes)
        } catch {
            throw .unreachable("\(error)")
        }
    }

    func activity(_ scope: PostgresActivity.Scope = .init()) async -> Reading<PostgresActivity> {
        await ask(PostgresActivity.inspection(scope).question(in: ["4f1c"], on: "node-1"))
    }
}

@Suite(.ownThreads) struct PostgresActivityTests {
    @Test("what Postgres says of itself must be read, and its log where it does not")
    func reads() throws {
        let json = #"""
            {"transaction": {"seconds": 700, "user": "etl", "application": "night\u001b[1mly"}, \#
            "copies": 1, "copy": {"began": 1766000000, "seconds": 30, "done": 1024, "total": null}, \#
            "archiving": {"file": "000000010000000000000007", "seconds": null}}
            """#
        let activity = try PostgresActivity((json + "\n").bytes)
        #expect(activity.transaction?.application == "night·[1mly")
        #expect(activity.copy?.text == "1.0 KiB copied")
        #expect(activity.archiving == .init(seconds: nil, file: "000000010000000000000007"))
        #expect(activity.complaint == nil)
    }

    @Test("what alerts go by must be read")
    func vitals() throws {
        let lines = #"""
            {"reign": 60, "connections": {"open": 90, "allowed": 97}, "locks": 2, "waits": 2400, "growth": 1024, \#
            "oldest": {"seconds": 700, "user": "etl", "application": "a", "pid": 7}, \#
            "prepared": {"seconds": 1200, "name": "t1", "database": "crm", "waited": true}, \#
            "slot": {"name": "cdc", "active": true, "held": 4096, "growth": 1}}
            certificate notAfter=Jan  1 15:00:00 2027 GMT
            certificate due
            2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,FATAL,08006,"no route",,
            """#
        let activity = try PostgresActivity(lines.bytes)
        #expect(activity.connections == .init(open: 90, allowed: 97))
        #expect((activity.waiting, activity.archiveWaits, activity.reign) == (2, 2400, 60))
        #expect(activity.growth == .kibibytes(1))
        #expect(
            activity.prepared
                == .init(seconds: 1200, name: "t1", database: "crm", isWaitedFor: true))
        #expect(activity.oldest == .init(seconds: 700, user: "etl", application: "a", pid: 7))
        #expect(activity.idleSlot?.isRead == true)
        #expect(activity.certificate?.endsAt == Moments.seconds(of: "2027-01-01T15:00:00Z"))
        #expect(activity.certificate?.isDue == true)
        #expect(activity.complaint == "no route" && activity.complainedAt == "22:14:03 UTC")
        let full = try PostgresActivity("full\n".bytes)
        #expect(full.isFull && full.isBusy && !full.isKnown)
        #expect(full.hang == nil)
        #expect(try PostgresActivity("hung wal\nup 9\n".bytes).hang == .wal)
        // Silence about it would read as none.
        #expect(try PostgresActivity("{}\ncertificate unknown\n".bytes).certificate?.end == nil)
        #expect(try PostgresActivity("{}\ncertificate none\n".bytes).certificate == nil)
    }

    @Test("what a plan costs must be read: sessions, slots and tables that no replica has")
    func costs() throws {
        let lines = #"""
            {"clients": {"sessions": 14, "busy": 2, "listeners": 1}, "slots": ["cdc", "postgres_2"], \#
            "slot": {"name": "cdc", "active": false, "held": 1, "growth": 1}, \#
            "reader": {"name": "postgres_2", "active": true, "held": 4096, "growth": 1}}
            size 4096
            unlogged {"database": "crm", "name": "public.cache"}
            up 734
            """#
        let activity = try PostgresActivity(lines.bytes)
        #expect(activity.clients == .init(sessions: 14, busy: 2, listeners: 1))
        #expect(activity.slots == ["cdc", "postgres_2"])
        #expect(activity.slowReader?.held == .kibibytes(4) && activity.slowReader?.isRead == true)
        #expect(activity.unloggedTables == ["crm.public.cache"])
        #expect(activity.size == .kibibytes(4) && activity.uptime == 734)
    }

    @Test("a password that the leader refused must be known by its user")
    func refusedPassword() throws {
        let line = #"""
            2026-12-22 22:14:03.123 UTC,,,28,,6b,8,,,,0,FATAL,08006,"could not connect to the primary \#
            server: FATAL:  password authentication failed for user ""standby""",,
            """#
        #expect(try PostgresActivity(("\n" + line).bytes).refusedUser == "standby")
    }

    /// They waited for ever, and were called work under way.
    @Test("copies that wait for an archive that fails must be told apart, with the log's words")
    func stuckCopies() throws {
        func activity(_ archiving: String) throws -> PostgresActivity {
            try PostgresActivity(
                """
                {"copies": 2, "waiting": 1, "copy": {"began": 5}, "archiving": \(archiving)}

                archive ERROR: InvalidAccessKeyId: ,FATAL,XX000,"no such key"
                """.bytes)
        }
        let failing = try activity(#"{"file": "000000010000000000000001"}"#)
        #expect((failing.copies, failing.stuckCopies) == (1, 1))
        #expect(failing.copy?.began == 5)
        #expect(
            failing.archiving?.reason
                == #"ERROR: InvalidAccessKeyId: ,FATAL,XX000,"no such key""#)
        #expect(failing.complaint == nil)
        #expect(failing.quoting { _ in nil }.archiving?.reason == nil)
        // An archive that works takes its time.
        let working = try activity("null")
        #expect((working.copies, working.stuckCopies) == (2, 0))
    }

    @Test("an archive command that does not end must be told, also while Postgres waits to stop")
    func hangingArchive() throws {
        let hangs = try PostgresActivity(
            #"{"archiving": {"file": "01", "hangs": true}}"#.bytes + [10])
        #expect(hangs.archiving?.reason == "the archive command is hanging")
        let stopping = try PostgresActivity("busy\nstopping 00000001000000000000000A\n".bytes)
        #expect(
            stopping.complaint == "PostgreSQL will stop once its archive command"
                + " has finished with 00000001000000000000000A")
    }

    @Test("what the archive's program says must be found beside Postgres' own log")
    func archiveLog() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try writeProgram("#!/bin/sh\nshift 3\nexec \"$@\"\n", to: folder.appending(path: "docker"))
        try writeProgram(
            "#!/bin/sh\necho '{\"archiving\": {\"file\": \"01\"}}'\n",
            to: folder.appending(path: "psql"))
        try Data(
            #"""
            2026-12-22 07:53:16 UTC,,,28,,6b,8,,2026-12-22 07:53:12 UTC,,0,LOG,00000,\#
            "archive command failed with exit code 1","The failed archive command was: wal-g"

            """#.utf8
        ).write(to: folder.appending(path: "postgresql-2.csv"))
        try Data(
            """
            INFO: FILE PATH: 01.lz4
            ERROR: failed to upload '01.lz4': InvalidAccessKeyId: no such key.
            \tstatus code: 403, request id: 7

            """.utf8
        ).write(to: folder.appending(path: "postgresql-2.log"))
        #expect(
            await Container(folder: folder).activity().value?.archiving?.reason
                == "ERROR: failed to upload '01.lz4': InvalidAccessKeyId: no such key.")
    }

    @Test("roles whose password is stored as md5 must be known")
    func oldPasswords() throws {
        #expect(
            try PostgresActivity(#"{"md5": ["app", "standby"]}"#.bytes + [10]).oldPasswords
                == ["app", "standby"])
        #expect(try PostgresActivity(#"{"md5": null}"#.bytes).oldPasswords == [])
    }

    /// PostgreSQL 13 writes nothing after the kind of process, and its clients' errors were given as the reason
    /// why a member does not stream. And the log may have another zone than the container.
    @Test("only what Postgres itself said lately must be told", arguments: ["UTC", "Asia/Tokyo"])
    func lateComplaints(zone: String) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try writeProgram("#!/bin/sh\nshift 3\nexec \"$@\"\n", to: folder.appending(path: "docker"))
        try writeProgram("#!/bin/sh\necho '{}'\n", to: folder.appending(path: "psql"))
        try Data("log_timezone = '\(zone)'\n".utf8)
            .write(to: folder.appending(path: "postgresql.conf"))
        func line(_ secondsAgo: Double, _ rest: String) -> String {
            let format = DateFormatter()
            format.locale = Locale(identifier: "en_US_POSIX")
            format.timeZone = TimeZone(identifier: zone)
            format.dateFormat = "yyyy-MM-dd HH:mm:ss"
            return format.string(from: Date(timeIntervalSinceNow: -secondsAgo)) + " XXX,,," + rest
        }
        let lines = [
            line(600, #"FATAL,XX000,"an old one",,,,,,,,,"","startup""#),
            line(20, #"FATAL,XX000,"its own",,,,,,,,,"","walreceiver""#),
            line(10, #"FATAL,XX000,"a client's",,,,,,,,,"app","client backend""#),
        ]
        // Patroni makes it in its next turn. One that is still missing then is told.
        let missing = line(
            9, #"FATAL,XX000,"replication slot ""pg_2"" does not exist",,,,,,,,,"","walreceiver""#)
        let noSlot = "replication slot 'pg_2' does not exist"
        for (count, told) in [(1, "its own"), (6, "its own"), (7, noSlot)] {
            let all = lines + Array(repeating: missing, count: count)
            try Data((all.joined(separator: "\n") + "\n").utf8)
                .write(to: folder.appending(path: "postgresql-2.csv"))
            #expect(await Container(folder: folder).activity().value?.complaint == told)
        }
        try Data((lines[0] + "\n").utf8).write(to: folder.appending(path: "postgresql-2.csv"))
        #expect(await Container(folder: folder).activity().value?.complaint == nil)
    }

    /// A leader that was just promoted "could not connect to the primary server", and a damaged replica seemed to
    /// miss its leader: both lines were of an earlier start.
    @Test("of what Postgres said, only what it said of this start may be told")
    func otherStarts() async throws {
        let connect = #"FATAL,08006,"could not connect to the primary",,,,,,,,,"","walreceiver""#
        func complaint(_ lines: [String]) async throws -> String? {
            try await log(lines).complaint
        }
        #expect(try await complaint([connect]) == "could not connect to the primary")
        for start in ["starting PostgreSQL 17.6", "database system is ready to accept connections"]
        {
            #expect(
                try await complaint([connect, #"LOG,00000,"\#(start)",,,,,,,,,"","postmaster""#])
                    == nil)
        }
        #expect(
            try await complaint([
                connect,
                #"LOG,00000,"database system is ready to accept read-only connections",,,,"","postmaster""#,
            ]) != nil)
        // Why it does not start weighs more than that it does not stream.
        let damage =
            #"PANIC,XX000,"could not locate a valid checkpoint record",,,,,,,,,"","startup""#
        #expect(
            try await complaint([damage, connect]) == "could not locate a valid checkpoint record")
    }

    /// Each line is what a real PostgreSQL wrote.
    @Test(
        "what it refuses to write must be told, and what one query lacks must not",
        arguments: [
            (#"53100,"could not extend file ""base/5/16384"": No space left on device""#, true),
            (
                #"53100,"could not extend file ""base/5/16384"": wrote only 4096 of 8192 bytes""#,
                true
            ),
            (#"54000,"database is not accepting commands that assign new transaction IDs""#, true),
            (#"42501,"could not open file ""base/5/7"": Read-only file system""#, true),
            (
                #"58030,"could not write to log file 0001 at offset 0, length 8192: Input/output error""#,
                true
            ),
            (
                #"53100,"could not write to file ""base/pgsql_tmp/pgsql_tmp7.0"": No space left on device""#,
                false
            ),
            (
                #"53100,"could not resize shared memory segment ""/PostgreSQL.7"": No space left on device""#,
                false
            ),
            (#"42601,"syntax error at or near ""No space left on device""""#, false),
            (#"23505,"duplicate key value violates unique constraint ""film_pkey""""#, false),
        ])
    func refusals(line: String, isOne: Bool) async throws {
        let told = try await log(["ERROR,\(line),,,,,,,,,\"app\",\"client backend\""])
        #expect((told.refusal != nil) == isOne)
        #expect(told.refusal?.isNow ?? true)
        #expect(
            told.refusal?.isForRoom ?? false
                == (isOne && (line.contains("No space") || line.contains("wrote only"))))
        #expect(told.refusal?.at?.hasSuffix(" UTC") ?? true)
        #expect(told.complaint == nil)
        #expect(told.quoting { _ in nil }.refusal?.reason == nil)
        let old = try await log(["ERROR,\(line)"], secondsAgo: [90])
        #expect(old.refusal == nil)
        #expect(try await log(["ERROR,\(line)"], secondsAgo: [30]).refusal?.isNow != true)
    }

    /// Postgres ends before it has a log then.
    @Test("damaged data must be told by what PostgreSQL says of its control file")
    func damage() async throws {
        let folder = try emptyMember(psql: "exit 2")
        defer { try? FileManager.default.removeItem(at: folder) }
        try writeProgram(
            "#!/bin/sh\necho 'pg_controldata: error: could not open file \"x/pg_control\"' >&2\nexit 1\n",
            to: folder.appending(path: "pg_controldata"))
        #expect(
            await Container(folder: folder).activity().value?.damage
                == "could not open file \"x/pg_control\"")
        // What version 15 says of a wrong checksum.
        try writeProgram(
            "#!/bin/sh\necho 'WARNING: Calculated CRC checksum does not match'\necho\n",
            to: folder.appending(path: "pg_controldata"))
        #expect(
            await Container(folder: folder).activity().value?.damage
                == "Calculated CRC checksum does not match")
    }

    @Test("of a certificate its end must be told, unless it is Spilo's own", .needs("openssl"))
    func certificates() async throws {
        let folder = try emptyMember(psql: "echo '{}'; echo 'certificate server.crt' >&4")
        defer { try? FileManager.default.removeItem(at: folder) }
        func certificate(of name: String) async throws -> Certificate? {
            let made = try Running([
                "openssl", "req", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt",
                "ec_paramgen_curve:prime256v1", "-subj", "/CN=\(name)", "-days", "10",
                "-keyout", "/dev/null", "-out", folder.appending(path: "server.crt").path,
            ]).end()
            #expect(made.status == 0, "\(made.errors)")
            return try #require(await Container(folder: folder).activity().value).certificate
        }
        #expect(try await certificate(of: "spilo.example.org") == nil)
        let own = try #require(try await certificate(of: "db.example.org"))
        #expect(own.endsAt != nil && own.isDue)
    }

    /// Five seconds after a boot, a member had "been starting for 14 min".
    @Test("a postmaster.pid whose process is gone gives no start time")
    func stalePidFile() async throws {
        let folder = try emptyMember(psql: "exit 2")
        defer { try? FileManager.default.removeItem(at: folder) }
        for text in ["99999999\n/data\n\(Int(Date().timeIntervalSince1970))\n", "1\n/data\n5\n"] {
            try Data(text.utf8).write(to: folder.appending(path: "postmaster.pid"))
            let activity = try #require(await Container(folder: folder).activity().value)
            #expect(activity.uptime == nil)
        }
    }

    @Test("a killed postmaster leaves a trace, and a shutdown does not")
    func killedPostmaster() async throws {
        let record = #"FATAL,57P01,"terminating connection due to "#
        #expect(try await log([record + #"unexpected postmaster exit",,"#]).crashed != nil)
        #expect(try await log([record + #"administrator command",,"#]).crashed == nil)
    }

    @Test("a crash is reported with its signal")
    func signal() async throws {
        let activity = try await log([
            #"LOG,00000,"server process (PID 7) was terminated by signal 11: Segmentation fault","Failed process was running: SELECT 'Ada'",,,"","postmaster",,0"#,
            #"LOG,00000,"all server processes terminated; reinitializing",,,"","postmaster",,0"#,
        ])
        #expect(activity.crashSignal == "signal 11: Segmentation fault")
    }

    @Test(
        "the server's own messages continue, and those of applications and extensions do not",
        arguments: [
            (#"ERROR,XX000,"cache lookup failed for type 16",,"app","client backend",,0"#, true),
            (#"ERROR,XX000,"parse error - invalid geometry",,"app","client backend",,0"#, false),
            (#"WARNING,01000,"oldest xmin is far in the past",,"","autovacuum worker",,0"#, true),
            (
                #"WARNING,25P01,"there is no transaction in progress",,"","client backend",,0"#,
                false
            ),
            (#"LOG,00000,"could not fork new process for connection",,"","postmaster",,0"#, true),
            (
                #"LOG,00000,"received SIGHUP, reloading configuration files",,"","postmaster",,0"#,
                false
            ),
            (#"FATAL,53300,"sorry, too many clients already",,"","client backend",,0"#, true),
            (
                #"FATAL,53300,"too many connections for role ""web""",,"","client backend",,0"#,
                false
            ),
        ])
    func continuingMessages(record: String, counts: Bool) async throws {
        let activity = try await log([record], secondsAgo: Array(stride(from: 50, to: 0, by: -1)))
        #expect((activity.continuingError != nil) == counts)
    }

    @Test("failed logins, invalid settings and continuing errors are read, without row values")
    func faults() throws {
        let errors = stride(from: 150, through: 0, by: -30).map {
            "error \($0) ERROR 22P02 invalid input syntax for type integer: \"Ada\"\n"
        }
        let lines =
            "{}\nrejected 1 no file\ninvalid invalid value for parameter \"TimeZone\": \"X\"\n"
            + errors.joined()
        let activity = try PostgresActivity(lines.bytes, logins: ["shop", "crm"]).quoting { $0 }
        #expect(activity.failedLogin?.database == "crm")
        #expect(activity.failedLogin?.reason == "no file")
        #expect(activity.configurationError == #"invalid value for parameter "timezone": "X""#)
        #expect(activity.continuingError == #"ERROR: invalid input syntax for type integer: "…""#)
        #expect(activity.quoting { _ in nil }.continuingError == "")
    }

    @Test(
        "checks that ended early name the database at which they did",
        arguments: [
            ("{}\nuntried 1\n", "crm"), ("{}\nuntried \n", "postgres"), ("{}\n", nil),
            ("busy\nuntried \n", nil),
        ] as [(String, String?)])
    func uncheckedDatabase(output: String, name: String?) throws {
        #expect(
            try PostgresActivity(output.bytes, logins: ["shop", "crm"]).uncheckedDatabase == name)
    }

    @Test(
        "logins are tried on a primary, and on a standby only where the leader is one",
        arguments: [(false, false, "shop"), (true, false, nil), (true, true, "shop")]
            as [(Bool, Bool, String?)])
    func loginsOnStandby(isStandby: Bool, hasStandbyLeader: Bool, failed: String?) async throws {
        let folder = try emptyMember(
            psql: """
                case $(cat) in
                    *'entered all'*) printf 'entering 0\\nFATAL:  no file\\n'; exit 2 ;;
                    *) echo '{}' ;;
                esac
                """)
        defer { try? FileManager.default.removeItem(at: folder) }
        if isStandby { try Data().write(to: folder.appending(path: "standby.signal")) }
        let activity = await Container(folder: folder).activity(
            .init(withSize: false, database: "shop", hasStandbyLeader: hasStandbyLeader))
        #expect(try #require(activity.value).failedLogin?.database == failed)
    }

    @Test(
        "the time for logins grows with the databases, unless the reading has a deadline",
        arguments: [(1, false, [2, 5]), (200, false, [10, 55]), (200, true, [7, 1])])
    func loginLimits(databases: Int, isUrgent: Bool, seconds: [Int]) {
        let scope = PostgresActivity.Scope(
            otherDatabases: (1...databases).map { "db\($0)" }, isUrgent: isUrgent)
        #expect(scope.loginLimits == seconds)
    }

    private func emptyMember(psql: String) throws -> URL {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        try writeProgram("#!/bin/sh\nshift 3\nexec \"$@\"\n", to: folder.appending(path: "docker"))
        try writeProgram("#!/bin/sh\n\(psql)\n", to: folder.appending(path: "psql"))
        return folder
    }

    /// What a member says whose log has these lines, once for each of these times.
    private func log(_ lines: [String], secondsAgo: [Int] = [3]) async throws -> PostgresActivity {
        let folder = try emptyMember(psql: "echo '{}'")
        defer { try? FileManager.default.removeItem(at: folder) }
        try writeProgram(
            "#!/bin/sh\n# cache lookup failed for type %u\n", to: folder.appending(path: "postgres")
        )
        let text = secondsAgo.flatMap { age in
            let time = Date(timeIntervalSinceNow: -Double(age)).ISO8601Format().dropLast()
            return lines.map { "\(time.replacing("T", with: " ")).123 UTC,,,28,,6b,8,,,,0,\($0)\n" }
        }.joined()
        try Data(text.utf8).write(to: folder.appending(path: "postgresql-2.csv"))
        return try #require(await Container(folder: folder).activity().value)
    }

    /// What left the SQL would read as "nothing of that kind".
    @Test("whatever is read of an answer must be asked for")
    func fields() throws {
        let source = try String(
            contentsOf: Checkout.root.appending(
                path: "Sources/Core/Parts/Postgres/Activity/PostgresActivity+Answer.swift"
            ).standardized, encoding: .utf8)
        let read = Set(
            source.matches(of: /(?:json|\$0|integer|count|short|names|part)[\[(]"(\w+)"/).map(\.1))
        #expect(read.count > 30)
        let asked = String(
            decoding: PackageResources.activity_sql + PackageResources.activity_details_sql
                + PackageResources.activity_database_sql, as: UTF8.self)
        #expect(read.filter { !asked.contains("'\($0)'") } == [])
    }

    @Test("extensions that its image has newer must be read, and no name that says more than that")
    func extensions() throws {
        let lines = """

            size 7654321
            extension {"database": "app", "name": "pg_cron", "old": "1.5", "new": "1.6"}
            extension {"database": "app", "name": "x; DROP", "old": "1.5", "new": "1.6"}
            extension {"database": "app"
            """
        let activity = try PostgresActivity(lines.bytes)
        #expect(
            activity.outdated == [.init(database: "app", name: "pg_cron", old: "1.5", new: "1.6")])
        #expect(activity.complaint == nil)
    }

    @Test("the reason in a line of csvlog must be told, and nothing made of what is none")
    func log() throws {
        let line = #"""
            2026-12-18 04:00:00.000 UTC,,,812,,6762a1.32c,1,,2026-12-18 04:00:00 UTC,,0,FATAL,08006,\#
            "could not connect to the primary server: connection to server at ""10.0.0.11"", \#
            port 5433 failed
            """#
        #expect(
            try PostgresActivity(("\n" + line + "\n").bytes).complaint
                == "could not connect to the primary server: connection to server at '10.0.0.11',"
                + " port 5433 failed")
        #expect(try PostgresActivity("\n,FATAL,\n".bytes) == PostgresActivity())
        #expect(try PostgresActivity([]) == PostgresActivity())
        #expect(throws: AnswerProblem.self) { try PostgresActivity("psql: error\n".bytes) }
    }

    /// A minute after an update, a replica seemed to miss the leader of before.
    @Test("what was logged before its Postgres started must not be why it does not stream")
    func earlierLog() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try writeProgram("#!/bin/sh\nshift 3\nexec \"$@\"\n", to: folder.appending(path: "docker"))
        try writeProgram("#!/bin/sh\necho '{}'\n", to: folder.appending(path: "psql"))
        let then = Int64(Date().timeIntervalSince1970) - 60
        let time = try Running(["date", "-u", "-d", "@\(then)", "+%F %T"]).end().output.dropLast()
        try Data(
            #"\#(time).123 UTC,,,28,,6b,8,,,,0,FATAL,08006,"could not connect to postgres-2"\#n"#
                .utf8
        ).write(to: folder.appending(path: "postgresql-2.csv"))
        let container = Container(folder: folder)
        #expect(
            await container.activity().value?.complaint == "could not connect to postgres-2")
        for (startedAt, complaint) in [
            (then - 5, "could not connect to postgres-2"), (then + 5, nil),
        ] as [(Int64, String?)] {
            // Its third line is when Postgres started.
            try Data("1\n/data\n\(startedAt)\n".utf8)
                .write(to: folder.appending(path: "postmaster.pid"))
            #expect(await container.activity().value?.complaint == complaint)
        }
    }

    /// What an earlier container wrote into the same volume was told as the reason of this one.
    @Test("a container must know when it started")
    func containerStart() throws {
        let functions = String(decoding: PackageResources.activity_log_sh, as: UTF8.self)
        let said = try Running(["/bin/sh", "-c", functions + "container_start"]).end().output
        func words(_ path: String) throws -> [Substring] {
            try String(contentsOfFile: path, encoding: .utf8).split { " \n".contains($0) }
        }
        let uptime = try #require(Double(words("/proc/uptime")[0]))
        // After the name in brackets, which may have blanks.
        let process = try words("/proc/1/stat")
        let name = try #require(process.lastIndex { $0.hasSuffix(")") })
        let ticks = try #require(Double(process[name + 20]))
        let begun = Date().timeIntervalSince1970 - uptime + ticks / 100
        #expect(abs(begun - (Double(said.dropLast()) ?? 0)) < 3)
    }

    /// What psql says, word for word, where it gets no answer.
    @Test(
        "a Postgres that has no connection left must be called busy, and one that never answers not",
        arguments: [
            (2, "FATAL:  sorry, too many clients already", true),
            (2, "FATAL:  remaining connection slots are reserved for superusers", true),
            (2, "server closed the connection unexpectedly", true),
            (2, "connection to server on socket failed: could not fork new process", true),
            (2, "connection to server on socket failed: timeout expired", true),
            (1, "ERROR:  canceling statement due to statement timeout", true),
            (2, "FATAL:  role \"postgres\" does not exist", false),
            (2, "FATAL:  Peer authentication failed for user \"postgres\"", false),
            (2, "fe_sendauth: no password supplied", false),
            (1, "ERROR:  relation \"pg_stat_progress_basebackup\" does not exist", false),
            (127, "sh: psql: not found", false),
            (0, "WARNING:  database \"postgres\" has a collation version mismatch", false),
        ])
    func busy(status: Int, words: String, isBusy: Bool) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        // `docker exec -i ID` runs the rest in the container.
        try writeProgram("#!/bin/sh\nshift 3\nexec \"$@\"\n", to: folder.appending(path: "docker"))
        try writeProgram(
            """
            #!/bin/sh
            echo '\(words)' >&2
            [ \(status) -ne 0 ] || echo '{"copies": 0}'
            exit \(status)

            """, to: folder.appending(path: "psql"))
        let activity = await Container(folder: folder).activity().value
        #expect(activity?.isBusy == isBusy)
        #expect(activity?.hang == (words.hasSuffix("timeout expired") ? .login : nil))
        #expect(activity?.isKnown == (status == 0))
        #expect(
            activity?.loginError == (words.contains("fork") ? "could not fork new process" : nil))
        // It was not asked for its certificate, which may be about to end.
        if status != 0 { #expect(activity?.certificate == Certificate()) }
    }

    /// It was taken for a Postgres that does nothing, and could be taken down in the middle of a dump.
    @Test("a container that docker does not let us into must not count as one that rests (S4)")
    func refused() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try writeProgram(
            "#!/bin/sh\necho 'OCI runtime exec failed: no space left on device' >&2\nexit 126\n",
            to: folder.appending(path: "docker"))
        #expect(
            await Container(folder: folder).activity()
                == .unreachable(
                    "exit status 126: OCI runtime exec failed: no space left on device"))
    }

    @Test("how far a copy is must be coarse, and no number of a server may break it")
    func progress() {
        func text(_ done: Int64, _ total: Int64?, _ seconds: Int64 = 100) -> String {
            PostgresActivity.Copying(
                began: 1, seconds: seconds, done: ByteCount(done),
                total: total.map { ByteCount($0) }
            ).text
        }
        #expect(text(52 << 30, 100 << 30, 3600) == "50 % of 100 GiB, about 55 min left")
        #expect(text(0, 100 << 30) == "0 % of 100 GiB")
        #expect(text(200, 100) == "200 B copied")
        #expect(text(1, -5) == "1 B copied")
        #expect(text(1, .max, .max).hasPrefix("0 % of 8388607 TiB"))
        #expect(text(.max, .max) == "100 % of 8388607 TiB")
    }
}
