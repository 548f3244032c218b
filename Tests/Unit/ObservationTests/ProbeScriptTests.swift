@testable import Core
import Foundation
import TestProcesses
import Testing

/// Runs the probe's script in the machine's own shells, with a stand-in for docker that only tells
/// what it was asked: framing, files and failures are real, docker's answers are not.
@Suite(.ownThreads) struct ProbeScriptTests {
    /// Those that this machine has; `busybox` also replaces the tools that the script starts.
    private static let shells = ["sh", "bash", "busybox"].filter {
        FileManager.default.isExecutableFile(atPath: "/bin/\($0)")
    }
    private static let tools = ["cat", "df", "stat", "tail"]

    /// A directory of its own, removed at the end.
    private final class Place {
        let url: URL
        var project: URL { url.appending(path: "it's a project") }
        init() throws {
            url = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
            try FileManager.default.createDirectory(
                at: project.appending(path: "env"), withIntermediateDirectories: true)
        }
        deinit { try? FileManager.default.removeItem(at: url) }

        func write(_ text: String, _ path: String, mode: Int) throws {
            let file = project.appending(path: path)
            try Data(text.utf8).write(to: file)
            try FileManager.default.setAttributes(
                [.posixPermissions: mode], ofItemAtPath: file.path(percentEncoded: false))
        }
        func program(_ name: String, _ script: String) throws {
            try writeProgram("#!/bin/sh\n" + script, to: project.appending(path: name))
        }
        func docker(_ script: String) throws { try program("docker", script) }
        var request: ProbeRequest {
            ProbeRequest(
                project: Project(name: "app", directory: project.path(percentEncoded: false)),
                files: ["extra.conf", "../secret", "/etc/passwd", "$(touch x)"],
                images: [ImageReference("haproxy:3.0"), ImageReference("a'; touch x; '")])
        }
    }

    /// - Parameters:
    ///   - socket: a file that passes for docker's socket, so that curl is used.
    ///   - runcState: a folder that passes for what runc knows, so that it is used.
    private func run(
        _ place: Place, shell: String, path: String? = nil, socket: String? = nil,
        disks: [String] = [], api: String? = nil, programs: [InspectionProgram] = [],
        runcState: String = "/nowhere", files: [String] = []
    ) throws -> CommandResult {
        var request = place.request
        (request.disks, request.api, request.batch) = (disks, api, InspectionBatch(programs))
        request.files += files
        var script = NodeProbe.query(request).script.text
        script.replace(
            "/proc/[0-9]*", with: place.url.path(percentEncoded: false) + "/proc/[0-9]*")
        if let socket { script.replace("/var/run/docker.sock", with: socket) }
        script.replace("/run/docker/runtime-runc/moby", with: runcState)
        if path != nil {
            // Only the given directories: a docker of this machine must not be found.
            script = script.replacing(
                ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin", with: ""
            )
            .replacing(":/sbin:/bin:/snap/bin", with: "")
        }
        if shell == "busybox" {
            for tool in Self.tools {
                try? FileManager.default.createSymbolicLink(
                    atPath: place.project.appending(path: tool).path(percentEncoded: false),
                    withDestinationPath: "/bin/busybox")
            }
        }
        let folder = place.project.path(percentEncoded: false)
        let outcome = try Running(
            ["/bin/\(shell)"] + (shell == "busybox" ? ["sh"] : []) + ["-c", script],
            environment: [
                "PATH": path ?? "\(folder):/usr/bin:/bin", "HOME": folder,
                // Makes the script use docker's own client, which the stand-in replaces.
                "DOCKER_HOST": socket == nil ? "unix:///nowhere" : "",
            ]
        ).end()
        return CommandResult(
            status: .exited(outcome.status), output: Array(outcome.output.utf8),
            errors: Array(outcome.errors.utf8))
    }

    private func program(
        _ name: String, at place: InspectionProgram.Place, _ text: String, seconds: Int = 20
    ) -> InspectionProgram {
        InspectionProgram(name: name, place: place, limit: .seconds(seconds), text: text)
    }

    /// The stand-in: one container, and for each request an answer that repeats its path.
    private static let answering = #"""
        case "$1 $2" in
        "ps -a") echo "$*" >&2; echo "abc123 haproxy:3.0" ;;
        "system dial-stdio")
            while read -r method path version; do
                [ "$method" = GET ] || continue
                body="{\"path\": \"$path\"}"
                printf 'HTTP/1.1 %s OK\r\nServer: Docker/1.2.3 (linux)\r\n' \
                    "$(case $path in */a*touch*) echo 404 ;; *) echo 200 ;; esac)"
                printf 'Content-Length: %s\r\n\r\n%s' "${#body}" "$body"
            done ;;
        *) exit 1 ;;
        esac
        """#

    @Test(
        "what works on a member's data is told by kind and container, and no other process",
        arguments: shells)
    func work(shell: String) throws {
        let place = try Place()
        try place.docker(Self.answering)
        let processes = [
            ("11", "pg_rewind", ["pg_rewind", "-D", "/home/postgres/pgdata"]),
            ("12", "bash", ["bash", "-c", "pg_rewind --help"]),
            ("13", "postgres", [#"postgres: standby 10.0.0.3(4711) sending backup "nightly""#]),
            ("14", "postgres", ["postgres", "--single", "-D", "/home/postgres/pgdata"]),
            ("16", "postgres", ["postgres: postgres postgres [local] CHECKPOINT"]),
            ("15", "wal-g", ["wal-g", "wal-push", "pg_wal/000000010000000000000001"]),
        ]
        for (id, name, words) in processes {
            let folder = place.url.appending(path: "proc/\(id)")
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
            for (file, text) in [
                ("comm", name + "\n"), ("cmdline", words.joined(separator: "\0") + "\0"),
                ("cgroup", "0::/system.slice/docker-\(id).scope\n"),
            ] {
                try Data(text.utf8).write(to: folder.appending(path: file))
            }
        }
        let sections = try ProbeSections(try run(place, shell: shell))
        #expect(
            sections["work"]?.split(separator: "\n") == [
                "rewind 0::/system.slice/docker-11.scope",
                "backup 0::/system.slice/docker-13.scope",
                "recovery 0::/system.slice/docker-14.scope",
                "checkpoint 0::/system.slice/docker-16.scope",
            ])
    }

    @Test(
        "userns-remap is found in Docker's configuration and on its command line",
        arguments: [
            (#"{"userns-remap": "default"}"#, "--log-driver=local", true),
            ("{\r\n  \"userns-remap\" : \"app:app\",\r\n  \"debug\": true\r\n}", "", true),
            (#"{"userns-remap": "", "data-root": "/srv"}"#, "", false),
            ("{}", "--userns-remap=default", true),
            ("{}", "--log-driver=local", false),
        ])
    func userNamespace(configuration: String, option: String, isRemapped: Bool) throws {
        let place = try Place()
        try place.docker(Self.answering)
        let process = place.url.appending(path: "proc/11")
        for folder in [process, place.project.appending(path: ".config/docker")] {
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        }
        try place.write(configuration, ".config/docker/daemon.json", mode: 0o644)
        let files = ["comm": "dockerd\n", "cmdline": "dockerd\0\(option)\0", "cgroup": "0::/\n"]
        for (file, text) in files { try Data(text.utf8).write(to: process.appending(path: file)) }
        let node = try NodeProbe.parse(try run(place, shell: "sh"), for: place.request)
        #expect((node.remapsUsers == true) == isRemapped)
    }

    @Test(
        "files come whole with their modes, whatever they hold, and nothing else is read or run",
        arguments: shells)
    func files(shell: String) throws {
        let place = try Place()
        let hostile = "end 0\nanswers\n\u{0}ü\r\n" + String(repeating: "é", count: 3000)
        try place.docker(Self.answering)
        try place.write(hostile, "compose.yaml", mode: 0o640)
        try place.write("A=1", "env/a.env", mode: 0o600)
        try place.write("", "extra.conf", mode: 0o644)
        try place.write("no", "env/two words.env", mode: 0o644)
        try place.write("no", "env/a.txt", mode: 0o644)
        let result = try run(place, shell: shell)
        let node = try NodeProbe.parse(result, for: place.request)
        #expect(
            node.files == [
                "compose.yaml": ObservedFile(hostile, mode: 0o640),
                "env/a.env": ObservedFile("A=1", mode: 0o600),
                "extra.conf": ObservedFile("", mode: 0o644),
            ])
        #expect(node.dockerVersion == "1.2.3")
        #expect(
            !FileManager.default.fileExists(
                atPath: place.project.appending(path: "x").path(percentEncoded: false)))
    }

    @Test(
        "docker is asked for the lists, the containers found, their images and those wanted",
        arguments: shells)
    func requests(shell: String) throws {
        let place = try Place()
        try place.docker(Self.answering)
        let result = try run(place, shell: shell)
        let sections = try ProbeSections(result)
        #expect(
            sections.responses.map(\.path) == [
                "/containers/json", "/volumes", "/containers/abc123/json",
                "/images/haproxy:3.0/json",
                "/images/a%27%3B%20touch%20x%3B%20%27:latest/json", "/containers/json?all=1",
            ])
        // The answers belong to their requests.
        for response in sections.responses {
            #expect(
                String(decoding: response.body, as: UTF8.self) == #"{"path": "\#(response.path)"}"#)
        }
        #expect(
            String(decoding: result.errors, as: UTF8.self)
                == "ps -a --no-trunc --filter label=com.docker.compose.project=app "
                + "--format {{.ID}} {{.Image}}\n")
    }

    @Test(
        "of docker's list the ids of containers and images are asked for, and no label that looks so",
        arguments: shells)
    func listed(shell: String) throws {
        let place = try Place()
        let (id, image) = (String(repeating: "0a", count: 32), "sha256:" + "9f")
        try place.docker(#"[ "$1" = exec ] || exit 1; export ID=$3; shift 3; exec "$@""#)
        try place.write(
            #"""
            [{"Id":"\#(id)","Names":["/a*"],"Image":"Id","ImageID":"\#(image)","Command":"",
            "Labels":{"a":"\"Id\":\"bad\"","b":"Id:bad","Id":"; touch x","c":"ImageID","ImageID":""},
            "State":"running","Mounts":[{"Destination":"/home/postgres"},{"Destination":"/home/postgres/pgdata"}]},
            {"Id":"dead","Labels":{"com.docker.compose.service":"pooler"},"State":"exited","Mounts":[{"Destination":"/home/postgres"}]},
            {"Id":"cafe","Labels":{"com.docker.compose.service":"pooler"},"State":"running","Mounts":[{"Source":"/home/postgres","Destination":"/home"}]},
            {"Id":"beef","NetworkID":"bad","ImageID":"\#(image)","State":"paused",
            "Mounts":[{"Destination":"/home/postgres/pgdata"}]}]
            """#, "list", mode: 0o644)
        try place.program(
            "curl",
            #"""
            case $* in
            *'all=1&filters='*'%3Dapp%22%5D%7D') exec cat "$HOME/list" ;;
            esac
            for url; do
                case $url in http:*) printf 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}' ;; esac
            done
            """#)
        let socket = place.url.appending(path: "socket")
        try Data().write(to: socket)
        let member = program("member", at: .member, "echo $ID")
        let pooler = program("pooler", at: .service("pooler"), "echo $ID")
        let sections = try ProbeSections(
            try run(
                place, shell: shell, socket: socket.path(percentEncoded: false),
                programs: [member, pooler]))
        func entered(_ program: InspectionProgram) -> [String] {
            [id, "dead", "cafe", "beef"].filter {
                sections.inspections.result(of: program, in: $0)?.output == "\($0)\n".bytes
            }
        }
        #expect(entered(member) == [id, "beef"])
        #expect(entered(pooler) == ["cafe"])
        #expect(
            sections.responses.map(\.path) == [
                "/containers/json", "/volumes", "/containers/\(id)/json", "/images/\(image)/json",
                "/containers/dead/json", "/containers/cafe/json", "/containers/beef/json",
                "/images/a%27%3B%20touch%20x%3B%20%27:latest/json",
                "/images/haproxy:3.0/json", "/containers/json?all=1",
            ])
    }

    @Test(
        "a daemon that does not answer is told apart from docker that is missing",
        arguments: shells)
    func silent(shell: String) throws {
        let place = try Place()
        try place.docker("echo 'Cannot connect to the Docker daemon.' >&2; exit 1\n")
        let result = try run(place, shell: shell)
        #expect(throws: ProbeFailure.dockerSilent("Cannot connect to the Docker daemon.")) {
            try NodeProbe.parse(result, for: place.request)
        }
        try place.docker(
            #"[ "$1" = ps ] && exit 0; [ "$1" = compose ] && exit 1; echo gone >&2; exit 1"#)
        let dying = try run(place, shell: shell)
        #expect(throws: ProbeFailure.dockerSilent("gone")) {
            try NodeProbe.parse(dying, for: place.request)
        }
    }

    @Test(
        "docker that is not installed and a directory that is not there are known",
        arguments: shells)
    func missing(shell: String) throws {
        let place = try Place()
        try FileManager.default.removeItem(at: place.project)
        try FileManager.default.createDirectory(
            at: place.url.appending(path: "tools"), withIntermediateDirectories: true)
        let result = try run(
            place, shell: shell,
            path: place.url.appending(path: "tools").path(percentEncoded: false))
        var node = try NodeProbe.parse(result, for: place.request)
        #expect((node.memory ?? ByteCount(0)) > .mebibytes(100))
        (node.memory, node.capacity) = (nil, nil)
        #expect(node == ObservedNode())
    }

    @Test(
        "compose says its version where no file of ours tells what it knows",
        arguments: shells)
    func composeVersion(shell: String) throws {
        let place = try Place()
        try place.docker(Self.answering)
        // In the user's own folder for docker's plugins.
        let folder = place.project.appending(path: ".docker/cli-plugins")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let plugin = folder.appending(path: "docker-compose")
        try "#!/bin/sh\ntest \"$*\" = 'version --short' && echo 2.26.1-4\n"
            .write(to: plugin, atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o755], ofItemAtPath: plugin.path(percentEncoded: false))
        func version() throws -> String? {
            try NodeProbe.parse(try run(place, shell: shell), for: place.request).composeVersion
        }
        #expect(try version() == "2.26.1-4")
        // Somebody's own project may be older than what is to be written there.
        try place.write("services:\n", "compose.yaml", mode: 0o644)
        #expect(try version() == "2.26.1-4")
        try place.write("# \(FileSpec.signature) for cluster app.\n", "compose.yaml", mode: 0o644)
        // A newer compose may support the start interval that this file lacks.
        #expect(try version() == "2.26.1-4")
        try place.write(
            "# \(FileSpec.signature)\n      start_interval: 1s\n", "compose.yaml", mode: 0o644)
        #expect(try version() == "present")
    }

    /// Docker's documentation says that a later release will.
    @Test("a docker that wants a version of its API must be asked with one", arguments: shells)
    func api(shell: String) throws {
        let place = try Place()
        try place.docker(
            Self.answering.replacing(
                "case $path in */a*touch*) echo 404 ;; *) echo 200 ;; esac",
                with: "case $path in /v1.52/*) echo 200 ;; *) echo 400 ;; esac"
            ).replacing("Content-Length", with: #"Api-Version: 1.52\r\nContent-Length"#))
        var request = place.request
        #expect(throws: ProbeFailure.needsVersion("1.52")) {
            try NodeProbe.parse(try run(place, shell: shell), for: request)
        }
        request = try #require(ProbeFailure.needsVersion("1.52").nextTry(after: request))
        let result = try run(place, shell: shell, api: request.api)
        #expect(try NodeProbe.parse(result, for: request).dockerVersion == "1.2.3")
    }

    @Test("free space must be told of each disk that is there", arguments: shells)
    func disks(shell: String) throws {
        let place = try Place()
        try place.docker(Self.answering)
        let folder = place.url.path(percentEncoded: false) + "disk"
        let project = place.request.project.name
        for name in ["a/pgroot", "b", "c/lost+found", "d e/pgroot"] {
            try FileManager.default.createDirectory(
                atPath: "\(folder)/\(project)_\(name)", withIntermediateDirectories: true)
        }
        let closed = folder + "/closed"
        try FileManager.default.createDirectory(
            atPath: closed, withIntermediateDirectories: false,
            attributes: [.posixPermissions: 0o300])
        let node = try NodeProbe.parse(
            try run(place, shell: shell, disks: [folder, closed, folder + "/none", "/proc"]),
            for: place.request)
        #expect(node.disks?.keys.sorted() == ["/proc", folder, closed])
        // Nothing is closed to root.
        #expect(node.disks?[closed]?.isClosed == (getuid() == 0 ? nil : true))
        #expect(node.disks?[folder]?.isClosed == nil)
        #expect((node.disks?[folder]?.free ?? ByteCount(0)) > .mebibytes(1))
        #expect(node.disks?[folder]?.filled == [project + "_a"])
        #expect(node.disks?["/proc"]?.isOnRoot == false)
    }

    @Test(
        "inspections arrive whole, with their errors and status, after one exec for each container",
        arguments: shells)
    func inspections(shell: String) throws {
        let place = try Place()
        try place.write("", "standby.signal", mode: 0o644)
        try place.docker(
            #"""
            case "$1 $2 $3" in
            "ps -q "*) exec printf '%s\n' aa1 bb2 cc3 ;;
            "exec -i aa1") export PGDATA=/nowhere ;;
            "exec -i bb2") export PGDATA="$HOME" ;;
            "exec -i cc3") echo 'no space left' >&2; exit 126 ;;
            esac
            case $1 in exec) echo "$3" >> "$HOME/entered"; shift 3; exec "$@" ;; esac

            """# + Self.answering)
        let lock = program("lock", at: .server, "echo free\nexit 0")
        let failing = program("failing", at: .server, "set -eu\nfalse\necho never")
        let hanging = program("hanging", at: .member, "exec sleep 30", seconds: 4)
        let long = program(
            "long", at: .member,
            "x=\(String(repeating: "x", count: 40_000))\necho 'WARNING: é' >&2; printf %s $x $x",
            seconds: 3)
        let catalog = program("catalog", at: .leader, "echo SELECT; exit 3")
        let result = try run(
            place, shell: shell, programs: [lock, failing, long, hanging, catalog])
        let said = try ProbeSections(result).inspections
        #expect(
            said.result(of: lock, in: nil)
                == CommandResult(status: .exited(0), output: "free\n".bytes))
        #expect(said.result(of: failing, in: nil) == CommandResult(status: .exited(1)))
        for id in ["aa1", "bb2"] {
            #expect(said.result(of: hanging, in: id)?.status == .exited(124))
            #expect(
                said.result(of: long, in: id)
                    == CommandResult(
                        status: .exited(0),
                        output: [UInt8](repeating: UInt8(ascii: "x"), count: 80_000),
                        errors: "WARNING: é".bytes))
        }
        #expect(
            said.result(of: catalog, in: "aa1")
                == CommandResult(status: .exited(3), output: "SELECT\n".bytes))
        #expect(said.result(of: catalog, in: "bb2") == nil)
        #expect(
            said.result(of: long, in: "cc3")
                == CommandResult(status: .exited(126), errors: "no space left".bytes))
        let entered = try String(
            contentsOf: place.project.appending(path: "entered"), encoding: .utf8)
        #expect(entered.split(separator: "\n").sorted() == ["aa1", "bb2"])
        let alone = try NodeProbe.parse(try run(place, shell: shell), for: place.request)
        let node = try NodeProbe.parse(result, for: place.request)
        #expect((node.files, node.images) == (alone.files, alone.images))
        #expect((node.dockerVersion, node.composeVersion) == ("1.2.3", alone.composeVersion))
    }

    @Test(
        "a program in a container must be started by runc, and by docker where runc can't",
        arguments: shells)
    func inside(shell: String) throws {
        let place = try Place()
        let state = place.url.path(percentEncoded: false)
        try place.docker(
            #"""
            case "$1 $2" in
            "ps -q") echo aa1; exit 0 ;;
            "exec -i") export BY="docker $1 $2 $3"; shift 3; exec "$@" ;;
            esac

            """# + Self.answering)
        let starter = program("starter", at: .member, #"printf %s "$BY""#, seconds: 1)
        func answer(_ runc: String, state: String) throws -> CommandResult? {
            try place.program("runc", runc)
            return try ProbeSections(
                try run(place, shell: shell, programs: [starter], runcState: state)
            ).inspections.result(of: starter, in: "aa1")
        }
        let byDocker = CommandResult(status: .exited(0), output: "docker exec -i aa1".bytes)
        #expect(
            try answer(#"export BY="runc $1 $2 $3 $4"; shift 4; exec "$@""#, state: state)
                == CommandResult(status: .exited(0), output: "runc --root \(state) exec aa1".bytes))
        // Whoever is not root may not write there.
        #expect(try answer("echo never", state: "/nowhere") == byDocker)
        for status in [1, 127, 255] {
            #expect(
                try answer("echo 'exec failed' >&2; exit \(status)", state: state) == byDocker)
        }
        // The program's own.
        #expect(try answer("exit 2", state: state)?.status == .exited(2))
        #expect(
            try answer("trap '' TERM; sleep 9; sleep 9", state: state)?.status == .exited(124))
    }

    @Test("an own program is sent only if it differs from this version's", arguments: shells)
    func digests(shell: String) throws {
        let place = try Place()
        try place.docker(Self.answering)
        try FileManager.default.createDirectory(
            at: place.project.appending(path: Fence.path.parentFolder),
            withIntermediateDirectories: true)
        let current = Fence.program.content.reveal()
        for (text, isSent) in [(current, false), (current + "# edited\n", true)] {
            try place.write(text, Fence.path, mode: 0o755)
            var request = place.request
            request.files = [Fence.path]
            let result = try run(place, shell: shell, files: request.files)
            #expect(String(decoding: result.output, as: UTF8.self).contains(current) == isSent)
            #expect(
                try NodeProbe.parse(result, for: request).files[Fence.path]
                    == ObservedFile(text, mode: 0o755))
        }
    }

    @Test("a file beyond the limit is refused by name and not sent", arguments: shells)
    func large(shell: String) throws {
        let place = try Place()
        try place.docker(Self.answering)
        try place.write(String(repeating: "x", count: (1 << 20) + 1), "compose.yaml", mode: 0o644)
        let result = try run(place, shell: shell)
        #expect(result.output.count < 1 << 16)
        #expect(throws: ProbeFailure.tooLarge("compose.yaml", limit: .mebibytes(1))) {
            try NodeProbe.parse(result, for: place.request)
        }
    }

    @Test("the script holds nothing that writes")
    func readOnly() {
        let request = ProbeRequest(project: Project(name: "app", directory: "/opt/app"))
        let text = NodeProbe.query(request).script.text
        for line in text.split(separator: "\n") {
            let words = line.replacing(">/dev/null", with: "").replacing("2>&1", with: "")
                .replacing("2>", with: "")
            #expect(!words.contains(">") || words.contains("printf '"), "\(line)")
        }
        for verb in [
            "mkdir", "rm ", "mv ", "cp ", "tee ", "POST", "-X", " exec ", "touch", "chmod",
        ] {
            #expect(!text.contains(verb), "\(verb)")
        }
    }
}
