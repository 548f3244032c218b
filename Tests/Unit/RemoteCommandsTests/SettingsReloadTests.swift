@testable import Core
import Foundation
import TestProcesses
import Testing

/// What is loaded into a running member, with the program that does it and a stand-in for Patroni: it reads
/// its file some time after it was told to.
@Suite("Settings of a running member", .needs(pythonModule: "yaml"), .ownThreads)
struct SettingsReloadTests {
    private static let patroni = """
        import signal, sys, time, yaml
        def load(*_):
            time.sleep(0.3)
            with open(sys.argv[1]) as file:
                rules = yaml.safe_load(file)["postgresql"]["pg_hba"]
            with open(sys.argv[1].replace("patroni.yml", "pg_hba.conf"), "w") as file:
                file.write("\\n".join(rules) + "\\n")
        signal.signal(signal.SIGHUP, load)
        load()
        print(flush=True)
        while True:
            time.sleep(0.1)
        """

    private func member() throws -> (Scratch, Running) {
        let scratch = try Scratch()
        // It must find the stand-in alone, whatever else runs on this machine. That is this user's.
        try scratch.program(
            "docker",
            """
            shift 7
            cd '\(scratch.path)/home'
            exec "$1" "$2" "$3" "$(printf %s "$4" | sed 's#/proc#\(scratch.path)/proc#g
              s/getpwnam("postgres")/getpwuid(os.getuid())/')"
            """)
        // In Spilo the program starts in a folder of Postgres' user, and as root.
        try FileManager.default.createDirectory(
            at: scratch.url.appending(path: "home"), withIntermediateDirectories: true)
        try scratch.write("raise SystemExit('planted')\n", to: "home/yaml.py")
        try scratch.program(
            "psql",
            """
            cd '\(scratch.path)'
            case $* in *SHOW*) exec echo "$PWD/pg_hba.conf" ;; esac
            if ! grep -q ^local pg_hba.conf; then
              echo 'FATAL:  no pg_hba.conf entry for host "[local]"' >&2
              exit 2
            fi
            if grep -n nonsense pg_hba.conf; then :; fi
            """)
        try scratch.write(Self.patroni, to: "patroni")
        try scratch.write(
            """
            postgresql:
              data_dir: \(scratch.path)
              pg_hba: [local all all trust, host all all all md5]
            etcd3: { hosts: [a:1] }
            """, to: "patroni.yml")
        try scratch.write(#"{"loop_wait": 1}"#, to: "patroni.dynamic.json")
        let words = ["/usr/bin/python3", scratch.path + "/patroni", scratch.path + "/patroni.yml"]
        let running = try Running(words)
        #expect(running.firstOutput() == "\n")
        let process = scratch.url.appending(path: "proc/\(running.id)")
        try FileManager.default.createDirectory(at: process, withIntermediateDirectories: true)
        try scratch.write(
            words.joined(separator: "\0") + "\0", to: "proc/\(running.id)/cmdline")
        let user = "\(getuid())"
        try scratch.write(
            "Uid:\t\([user, user, user, user].joined(separator: "\t"))\n",
            to: "proc/\(running.id)/status")
        return (scratch, running)
    }

    @Test("new rules of access must be in force by then, and the old ones where they are no good")
    func rules() throws {
        let shell = try #require(Shell.all.first)
        let (scratch, patroni) = try member()
        defer { withExtendedLifetime(patroni) {} }
        func load(_ rules: String) throws -> Shell.Answer {
            let given = [
                "ETCD3_HOSTS": "'a:1'",
                "SPILO_CONFIGURATION": "{\"postgresql\": {\"pg_hba\": [\(rules)]}}",
            ]
            let note = LocalSettings.note.of("postgres-1")
                .file(LocalSettings(container: "4f1c", environment: given))
            let command = try Command.reloadSettings(
                of: "postgres-1", in: "4f1c", as: note.content)
            return try shell.run(command.script, path: scratch.path)
        }
        let good = "local all all trust\nhostssl all all all md5\n"
        #expect(try load(#""local all all trust", "hostssl all all all md5""#).status == 0)
        #expect(try scratch.text("pg_hba.conf") == good)
        // The lines that stay were taken for the new file, and Postgres was asked under the old rules.
        let locked = try load(#""hostssl all all all md5""#)
        #expect(
            locked.errors
                == "PostgreSQL could not be queried with the new pg_hba in effect: FATAL:  no pg_hba.conf entry for"
                + " host \"[local]\"; the old rules were restored\n")
        #expect(try scratch.text("pg_hba.conf") == good)
        let wrong = try load(#""local all all trust", "nonsense""#)
        #expect(
            wrong.errors
                == "PostgreSQL cannot parse pg_hba: 2:nonsense; the old rules were restored\n")
        #expect(try scratch.text("pg_hba.conf") == good)

        // A new password takes nothing else with it, also where the next settings are laid on Spilo's file.
        let password = #"new "$w\ord"#
        let logins = JSONValue.object([
            "logins": .object(["replication": .object(["password": .string(password)])])
        ])
        let command = try Command.reloadSettings(
            of: "postgres-1", in: "4f1c", as: ResolvedText(logins.canonicalText))
        #expect(try shell.run(command.script, path: scratch.path).status == 0)
        for file in ["patroni.yml", "patroni.yml.made"] {
            let text = try scratch.text(file)
            #expect(text.contains(#"new "$w\ord"#) && text.contains("pg_hba"), "\(text)")
        }
        #expect(try scratch.text("patroni.yml").contains("hostssl all all all md5"))
    }
}
