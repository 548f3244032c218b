import Foundation
import Synchronization
import TestProcesses
import Testing

extension LabTests {
    /// After every command of the program has run on real servers: its secrets are in the env files,
    /// for root alone, in the containers that need them, in what those log, and nowhere else (S10).
    @Suite(.serialized) struct SecretsNowhereTests {
        private static let servers = ["node-1", "node-2", "node-3"]

        /// The lab's own, and hostile ones for what takes any text.
        private static func environment() throws -> [String: String] {
            var secrets = try Lab.secrets()
            secrets["PGPASSWORD_SUPERUSER"] = #"s?up$er\pass`w0rd #{x} %41 =!"#
            secrets["PGPASSWORD_STANDBY"] = #"-st*and$by\pass w0rd;"#
            secrets["JWT_SECRET"] = "j'wt$\"sec\\ret-with-at-least-32-characters"
            return secrets
        }

        // A quarter of an hour of every command: with the faults, which are run whole by `make faults`.
        @Test(
            "secrets are in no output, file, history or process list but the env files' own",
            .enabled(if: Faults.areAllWanted))
        func nowhere() throws {
            try Lab.lab("up", "three")
            try Lab.lab("reset", "three")
            Lab.usesTLS.store(true, ordering: .relaxed)
            defer { Lab.usesTLS.store(false, ordering: .relaxed) }
            // Who comes next knows the lab's own passwords alone.
            defer { _ = try? Lab.lab("reset", "three") }
            let environment = try Self.environment()
            let values = Set(environment.values.filter { $0.utf8.count >= 8 })
            let folder = FileManager.default.temporaryDirectory
                .appending(path: "matriarch-secrets-\(UUID().uuidString)")
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
            defer { try? FileManager.default.removeItem(at: folder) }
            for server in Self.servers { try Lab.ssh(server, Self.startSampling) }
            defer { for server in Self.servers { _ = try? Lab.ssh(server, Self.stopSampling) } }

            let outputs = try Self.runEverything(environment, in: folder)

            for (what, text) in outputs { Self.expectNone(of: values, in: text, what) }
            for file in try FileManager.default.subpathsOfDirectory(atPath: folder.path) {
                let path = folder.appending(path: file)
                // The controller keeps its state in a directory.
                if try path.resourceValues(forKeys: [.isDirectoryKey]).isDirectory == true {
                    continue
                }
                let text = String(decoding: try Data(contentsOf: path), as: UTF8.self)
                Self.expectNone(of: values, in: text, file)
                let mode = try FileManager.default.attributesOfItem(atPath: path.path)[
                    .posixPermissions]
                #expect(mode as? Int == 0o600, "\(file)")
            }
            for server in Self.servers {
                let seen = try Lab.ssh(server, Self.stopSampling)
                // It really saw what ran.
                #expect(seen.contains("docker compose"), "\(server)")
                Self.expectNone(of: values, in: seen, "the processes of \(server)")
                try Self.checkFiles(of: server, values)
            }
            // The hostile passwords are the ones that really work.
            let isUp = try run(
                "psql",
                ["-XAtq", "-h", "172.30.0.11", "-p", "5000", "-U", "postgres", "-c", "select 7"],
                environment: [
                    "PGPASSWORD": environment["PGPASSWORD_SUPERUSER"] ?? "",
                    "PGCONNECT_TIMEOUT": Timeout.seconds(5),
                ])
            #expect(isUp.output == "7\n", "\(isUp.errors)")
        }

        /// Every command of `Tests/Lab/every-command.txt`, with what it wrote.
        private static func runEverything(
            _ environment: [String: String], in folder: URL
        ) throws -> [(String, String)] {
            var variables = environment
            variables["CLUSTER"] = try Manifest("lab-default").write()
            variables["FOLDER"] = folder.path
            variables["CA"] = DefaultCluster.authority
            variables["PROGRAM"] = Repository.program
            variables["MATRIARCH_LOG"] = folder.appending(path: "servers.log").path
            var outputs: [(String, String)] = []
            for (command, status) in try commands() {
                if command.contains("$REPLICA") {
                    let leader = try Lab.leader()
                    variables["REPLICA"] = try Lab.cluster().keys.filter { $0 != leader }.max()
                }
                // No manifest tells these two how to log in.
                let program = """
                    matriarch() {
                        case $1 in
                            init | import) Tests/Lab/as-user "$PROGRAM" "$@" ;;
                            *) "$PROGRAM" "$@" ;;
                        esac
                    }
                    """
                let outcome = try run(
                    "sh", ["-c", "\(program)\n\(command)"], environment: variables)
                outputs.append((command, outcome.text))
                #expect(outcome.status != 64, "\(command): \(outcome.text)")
                if let status { #expect(outcome.status == status, "\(command): \(outcome.text)") }
                if command.hasPrefix("matriarch apply"), outcome.status == 0 { try logSecrets() }
            }
            let logs = outputs.first { $0.0.hasPrefix("matriarch logs") }?.1 ?? ""
            #expect(logs.contains("PGPASSWORD_SUPERUSER=(sensitive)"), "no secret was logged")
            return outputs
        }

        /// How each ends; `nil`: either way.
        private static func commands() throws -> [(command: String, status: Int32?)] {
            let file = Repository.root.appending(path: "Tests/Lab/every-command.txt")
            let paragraphs = try String(contentsOf: file, encoding: .utf8).split(separator: "\n\n")
            let independent = paragraphs.filter { $0.hasPrefix("# Independent") }
            let omitted = Set(independent).subtracting(Shard.cases(of: independent))
            return paragraphs.filter { !omitted.contains($0) }.flatMap { $0.split(separator: "\n") }
                .filter { !$0.hasPrefix("#") }
                .map { line in
                    guard line.hasPrefix("["), let end = line.firstIndex(of: "]") else {
                        return (String(line), 0)
                    }
                    let status = Int32(line[..<end].dropFirst())
                    return (String(line[end...].dropFirst(2)), status)
                }
        }

        /// Each container logs its variables, and their values in other words, as a service does that
        /// cannot reach its database. Postgres logs a statement with a password.
        private static func logSecrets() throws {
            for server in servers {
                try Lab.ssh(
                    server,
                    #"""
                    for id in $(docker ps -q); do
                        docker exec "$id" sh -c '{
                            env
                            env | sed "s/^[^=]*=/cannot use /; s,postgres[a-z]*://,,"
                        } > /proc/1/fd/1' || :
                    done
                    for id in $(docker ps -q --filter name=postgres-); do
                        printf '%s\n' '\set password `printenv PGPASSWORD_STANDBY`' \
                            "alter role nobody_has_it password :'password';" |
                            docker exec -i "$id" psql -XqU postgres || :
                    done
                    """#)
            }
        }

        /// Notes what runs on a server, over and over, where root alone can read it. It ends by
        /// itself when its file is gone. Not an `ssh` of ours that lives as long: it closes what
        /// Foundation tells the end of a child by, and Foundation then waits for no other one.
        private static let startSampling = """
            umask 077; : > /root/sampled
            nohup sh -c 'while [ -e /root/sampled ]; do
                grep -ahs "" /proc/[0-9]*/cmdline | tr "\\0" " " >> /root/sampled
                sleep 0.2; done' > /dev/null 2>&1 < /dev/null &
            """
        /// Prints each line once, because the repeats add up to hundreds of megabytes, which are slow to search.
        private static let stopSampling = """
            [ ! -e /root/sampled ] || { mv /root/sampled /root/samples; LC_ALL=C sort -u /root/samples; }
            rm -f /root/sampled /root/samples
            """

        private static func checkFiles(of server: String, _ values: Set<String>) throws {
            // As a user without any right, wherever files for everybody are.
            let open = try Lab.ssh(
                server,
                "cd / && runuser -u nobody -- find /opt /tmp /var/tmp /run /root /home /etc -xdev"
                    + " -type f -readable -size -4096k -exec cat {} + 2> /dev/null || true")
            #expect(open.contains("services:"), "\(server)")
            expectNone(of: values, in: open, "what everybody can read on \(server)")
            // As each account: those of containers have their numbers, such as 101 for Postgres.
            let others = try Lab.ssh(
                server,
                "for user in $(cut -d : -f 3 /etc/passwd | grep -vx 0) 101; do setpriv --reuid $user"
                    + " --regid $user --clear-groups find /opt -type f -readable -exec cat {} +"
                    + " 2> /dev/null || :; done | sort -u")
            expectNone(of: values, in: others, "what accounts can read on \(server)")
            // What is ours, readable or not, but for the env files.
            let ours = try Lab.ssh(
                server,
                "find /opt -type f ! -path '*/env/*' ! -path '*/backups/store.env' -exec cat {} +")
            #expect(ours.contains("services:"), "\(server)")
            expectNone(of: values, in: ours, "the project's files on \(server)")
            let modes = try Lab.ssh(
                server,
                "find /opt/*/env ! -type f -printf '%m %y\\n' -o -name '*.env' -printf '%m %f\\n'")
            for line in modes.split(separator: "\n") where !line.contains("first-start") {
                #expect(
                    ["700 d", "755 d"].contains(line) || line.hasPrefix("600 "),
                    "\(server): \(line)")
            }
            let left = try Lab.ssh(server, "find /opt /tmp -name '*.matriarch-[0-9]*'")
            #expect(left == "", "\(server)")
        }

        /// As it is, and as base64, addresses, JSON and SQL write it.
        private static func expectNone(
            of values: Set<String>, in text: String, _ what: String,
            location: SourceLocation = #_sourceLocation
        ) {
            for (number, value) in values.sorted().enumerated() {
                let json = (try? JSONEncoder().encode([value])).map {
                    String(decoding: $0.dropFirst(2).dropLast(2), as: UTF8.self)
                }
                let forms = [
                    value, json ?? value,
                    value.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? value,
                    Data(value.utf8).base64EncodedString().replacingOccurrences(of: "=", with: ""),
                    value.replacingOccurrences(of: "'", with: "''"),
                    value.replacingOccurrences(of: "$", with: "$$"),
                ]
                // The value itself is in no message either.
                #expect(
                    !forms.contains(where: text.contains), "secret \(number) is in \(what)",
                    sourceLocation: location)
            }
        }
    }
}
