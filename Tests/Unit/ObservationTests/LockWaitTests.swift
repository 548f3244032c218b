@testable import Core
import Foundation
import TestProcesses
import Testing

/// What the question finds on a real PostgreSQL, where minutes count as tenths of a second.
@Suite(.ownThreads) struct LockWaitTests {
    /// Ends with the test.
    private final class Server: Sendable {
        let folder = "/tmp/matriarch-" + UUID().uuidString
        static let programs = try? Running(
            ["/bin/sh", "-c", "ls -d /usr/lib/postgresql/*/bin | sort -V | tail -n 1"]
        ).end().output.split(separator: "\n").first.map(String.init)

        init() throws {
            try control(
                #"own mkdir "$0" && cd "$0" && own "$1/initdb" -D data -U postgres -A trust -N -k"#)
            try FileManager.default.createDirectory(
                atPath: folder + "/bin", withIntermediateDirectories: true)
            try writeProgram(
                "#!/bin/sh\nshift 3\nexec \"$@\"\n", to: URL(filePath: folder + "/bin/docker"))
        }

        deinit {
            _ = try? run(
                """
                kill -QUIT "$(head -n 1 "$0/data/postmaster.pid")"
                while [ -e "$0/data/postmaster.pid" ]; do sleep 0.1; done
                rm -rf "$0"
                """)
        }

        func restart(_ options: String) throws {
            try control(#"cd "$0" && own "$1/pg_ctl" -D data -m fast -w stop"#, options)
        }

        /// - Parameter file: in the data. It is overwritten in part, while the server is down.
        func damage(_ file: String) throws {
            try control(
                #"""
                cd "$0" && own "$1/pg_ctl" -D data -m fast -w stop &&
                    printf damaged | dd of="data/\#(file)" bs=1 seek=4000 conv=notrunc 2> /dev/null
                """#)
        }

        func replaceData() throws {
            try control(
                #"""
                cd "$0" && own "$1/pg_ctl" -D data -m fast -w stop && mv data old &&
                    own "$1/initdb" -D data -U postgres -A trust -N -k
                """#)
        }

        func checkPages() throws -> Running.Outcome {
            try Running(
                ["/bin/sh", "-c", CorruptionNote.program],
                environment: [
                    "PATH": "/usr/bin:/bin", "PGHOST": folder, "PGDATA": folder + "/data",
                    "PGUSER_STANDBY": "postgres",
                ]
            ).end()
        }

        /// Starts it after this.
        private func control(_ before: String, _ options: String = "") throws {
            // PostgreSQL refuses to run as root.
            let outcome = try run(
                """
                own() { "$@"; }
                [ "$(id -u)" -ne 0 ] || own() { runuser -u postgres -- "$@"; }
                \(before) &&
                    own "$1/pg_ctl" -D data -l log -w -o "-c listen_addresses= -c fsync=off \\
                    -c unix_socket_directories=$0 -c max_prepared_transactions=1 \(options)" start
                """)
            try #require(outcome.status == 0, "\(outcome.text)")
        }

        private func run(_ script: String) throws -> Running.Outcome {
            try Running(["/bin/sh", "-c", script, folder, Self.programs ?? ""]).end()
        }

        /// - Parameter application: whose session it is, which stays open until the server ends.
        func session(_ application: String, _ statements: String) throws -> Running {
            try Running(
                ["psql", "-XAtq", "-h", folder, "-U", "postgres"],
                environment: ["PATH": "/usr/bin:/bin", "PGAPPNAME": application],
                input: Data((statements + "\n\\echo done\n").utf8))
        }

        func activity(minute: String = "0.1 second") throws -> PostgresActivity {
            let script = try PostgresActivity.inspection().question(in: ["4f1c"], on: "node-1")
                .script.get()
            let outcome = try Running(
                ["/bin/sh", "-c", script.text.replacing(/[0-9] minute/, with: minute)],
                environment: [
                    "PATH": folder + "/bin:/usr/bin:/bin", "PGHOST": folder, "PGLOG": folder,
                    "PGDATA": folder + "/data",
                ]
            ).end()
            return try PostgresActivity(outcome.output.bytes)
        }
    }

    /// A broken disk was only told to whoever read that row.
    @Test(
        "data that is not as it was written must be told",
        .enabled(if: Server.programs != nil, "needs PostgreSQL"))
    func damagedPage() throws {
        let server = try Server()
        let made = try server.session(
            "setup",
            "create table t as select 1 as i; select pg_relation_filepath('t'); checkpoint;")
        let file = made.firstOutput().split(separator: "\n").first.map(String.init) ?? ""
        try server.damage(file)
        #expect(try server.activity().damagedPage == nil)
        _ = try server.session("reader", "select * from t;").firstOutput()
        try until("it is told") { try server.activity().damagedPage?.database == "postgres" }
        // PostgreSQL forgot the failure at a restart, and the cluster was healthy again.
        _ = try server.session("forgetful", "select pg_stat_reset();").firstOutput()
        try server.restart("")
        #expect(try server.activity().damagedPage?.database == "postgres")
        let failed = try server.checkPages()
        #expect(failed.status == 1)
        #expect(failed.text.contains("pages are damaged in postgres.public.t\n"), "\(failed.text)")
        #expect(try server.activity().damagedPage != nil)
        _ = try server.session("repair", "drop table t; checkpoint;").firstOutput()
        // A check in the same second as the failure does not count.
        try until("a check has cleared it") {
            try server.checkPages().status == 0 && server.activity().damagedPage == nil
        }
    }

    @Test(
        "data that replaces damaged data is not reported",
        .enabled(if: Server.programs != nil, "needs PostgreSQL"))
    func replacedData() throws {
        let server = try Server()
        let file = "base/1/1255"
        try server.damage(file)
        #expect(try server.checkPages().status == 1)
        try until("it is told") { try server.activity().damagedPage?.database == "template1" }
        try server.replaceData()
        #expect(try server.activity().damagedPage == nil)
    }

    /// An application that used its own locks made its cluster red, and whoever waited was to be ended.
    @Test(
        "only who keeps others from data may be named",
        .enabled(if: Server.programs != nil, "needs PostgreSQL"))
    func blocker() throws {
        let server = try Server()
        _ = try server.session("setup", "create table t (i int);").firstOutput()
        let holder = try server.session("holder", "begin; select pg_advisory_lock(7);")
        _ = holder.firstOutput()
        let patient = try server.session("patient", "select pg_advisory_lock(7);")
        try until("a session was open for long") {
            try server.activity().oldest?.application == "holder"
        }
        Thread.sleep(forTimeInterval: 0.5)
        let calm = try server.activity()
        #expect(calm.isKnown && calm.blocker == nil && calm.waiting == 0)

        // A dump that a change of the table waits for, and behind that all clients.
        let dump = try server.session("pg_dump", "begin; lock t in access share mode;")
        _ = dump.firstOutput()
        let change = try server.session("change", "alter table t add j int;")
        try until("the change waits") { try server.activity().waiting == 1 }
        let client = try server.session("client", "select * from t;")
        try until("the client waits") { try server.activity().waiting == 2 }
        let held = try server.activity()
        #expect(held.blocker?.application == "pg_dump")
        #expect(held.transaction?.application == "pg_dump")
        #expect(held.oldest?.application == "holder")
        withExtendedLifetime([holder, patient, dump, change, client]) {}
    }

    /// The cluster was red, and the one that it waited for was to be ended.
    @Test(
        "who has worked for long and waits for a moment must not count as waiting for long",
        .enabled(if: Server.programs != nil, "needs PostgreSQL"))
    func shortWait() throws {
        let server = try Server()
        _ = try server.session("setup", "create table t (i int);").firstOutput()
        let holder = try server.session("holder", "begin; lock t;")
        _ = holder.firstOutput()
        let began = ContinuousClock.now
        let import_ = try server.session(
            "import", "do $$ begin perform pg_sleep(6); lock t in share mode; end $$;")
        try until("it waits") { try server.activity(minute: "0.01 second").waiting == 1 }
        // Longer than it has waited, and shorter than it has worked, by three seconds each.
        let between = (ContinuousClock.now - began - .seconds(3)).components.seconds
        let soon = try server.activity(minute: "\(between) second")
        #expect(soon.isKnown && soon.waiting == 0 && soon.blocker == nil)
        try until("it has waited for long") {
            try server.activity(minute: "\(between) second").blocker?.application == "holder"
        }
        withExtendedLifetime([holder, import_]) {}
    }

    /// "shop is healthy", while the kernel threw all clients out fifty times a day.
    @Test(
        "a process that was killed must be told, and how many transaction numbers are left",
        .enabled(if: Server.programs != nil, "needs PostgreSQL"))
    func killed() throws {
        let server = try Server()
        let before = try server.activity(minute: "1 second")
        #expect(before.crashed == nil && before.isReadOnly == false && before.unconfirmed == 0)
        #expect(before.numbers.map { $0.left > 2_000_000_000 && $0.usual == 200_000_000 } == true)
        let victim = try server.session("victim", "select pg_backend_pid();")
        let pid = try #require(Int32(victim.firstOutput().split(separator: "\n").first ?? ""))
        // The first process has to be older than all others.
        Thread.sleep(forTimeInterval: 1.5)
        #expect(kill(pid, SIGKILL) == 0)
        try until("Postgres is back") {
            try server.activity(minute: "1 second").crashed.map { $0 < 30 } == true
        }
        #expect(try server.activity(minute: "1 second").calm.map { $0 < 30 } == true)
        withExtendedLifetime(victim) {}
    }

    /// Each write failed, and the cluster was healthy.
    @Test(
        "databases that take no writes must be named, and not what is set for a role alone",
        .enabled(if: Server.programs != nil, "needs PostgreSQL"))
    func readOnlyDatabases() throws {
        let server = try Server()
        #expect(try server.activity().readOnlyDatabases == nil)
        _ = try server.session(
            "setup",
            """
            create database crm;
            create database shop;
            create database "old data";
            alter database crm set default_transaction_read_only = yes;
            alter database crm set work_mem = '8MB';
            alter database shop set default_transaction_read_only = off;
            alter database "old data" set default_transaction_read_only to on;
            alter role postgres in database shop set default_transaction_read_only = on;
            """
        ).firstOutput()
        try until("all is set") {
            try server.activity().readOnlyDatabases == ["crm", "old data"]
        }
    }

    /// Its old numbers kept the lead from moving, though the archive had been turned off.
    @Test(
        "an archive that was turned off must not count as one that fails",
        .enabled(if: Server.programs != nil, "needs PostgreSQL"))
    func archiveOff() throws {
        let server = try Server()
        try server.restart("-c archive_mode=on -c archive_command=false")
        let switching = try server.session("switch", "select pg_switch_wal();")
        _ = switching.firstOutput()
        try until("the archive fails") { try server.activity().archiving != nil }
        try server.restart("-c archive_mode=off")
        let activity = try server.activity()
        #expect(activity.isKnown && activity.archiving == nil)
    }

    /// A rollout emptied a table and dropped a slot, and its plan had said "write pause".
    @Test(
        "what a switchover costs here must be found in every database",
        .enabled(if: Server.programs != nil, "needs PostgreSQL"))
    func costs() throws {
        let server = try Server()
        _ = try server.session(
            "setup",
            """
            \\o /dev/null
            select pg_create_physical_replication_slot('cdc', true);
            create database crm;
            \\connect crm
            create unlogged table cache (i int primary key); insert into cache values (1);
            create unlogged table empty (i int);
            update pg_extension set extname = 'pg_net' where extname = 'plpgsql';
            create unlogged table requests (i int); alter extension pg_net add table requests;
            insert into requests values (1);
            """
        ).firstOutput()
        let listener = try server.session("rest", "listen pgrst;")
        _ = listener.firstOutput()
        let busy = try server.session("import", "begin; select 1;")
        _ = busy.firstOutput()
        try until("all is made") {
            let activity = try server.activity()
            return activity.clients?.sessions == 2 && !activity.unloggedTables.isEmpty
        }
        let activity = try server.activity()
        #expect(activity.clients == .init(sessions: 2, busy: 1, listeners: 1))
        #expect(activity.slots == ["cdc"])
        #expect(activity.idleSlot?.name == "cdc" && activity.slowReader == nil)
        #expect(activity.unloggedTables == ["crm.public.cache"])
        #expect(activity.hasUnlistedTables == nil)
        #expect(activity.uptime.map { $0 < 300 } == true && activity.reign == nil)
        withExtendedLifetime([listener, busy]) {}
        // A database that was left out counted as one without such tables.
        _ = try server.session(
            "setup", "create database U&\"two\\000alines\" template crm; select 1;"
        )
        .firstOutput()
        try until("the database is reported") { try server.activity().hasUnlistedTables == true }
    }
}
