import Adapters
@testable import Core
import Foundation
import TestSSHServer
import TestProcesses
import Testing

@Suite("Secrets from the environment, files and commands", .ownThreads)
final class SecretResolverTests {
    private let folder: String

    init() throws {
        folder = NSTemporaryDirectory() + "matriarch-" + UUID().uuidString
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    private func write(_ name: String, _ bytes: [UInt8], mode: Int = 0o600) throws {
        let path = "\(folder)/\(name)"
        try Data(bytes).write(to: URL(fileURLWithPath: path))
        try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: path)
    }

    private func resolver(limit: Duration = .seconds(30)) -> SecretResolver {
        SecretResolver(
            folder: folder,
            environment: [
                "PATH": "/usr/bin:/bin", "SET": "from environment\n", "EMPTY": "", "NAME": "ada",
            ], commandLimit: limit)
    }

    private func problems(
        _ sources: [SecretName: SecretSource], limit: Duration = .seconds(30)
    ) async -> String? {
        do throws(SecretsFailure) {
            _ = try await resolver(limit: limit).resolve(sources)
            return nil
        } catch {
            return error.description
        }
    }

    @Test("the secrets file provides the variables that the environment lacks")
    func secretsFile() async throws {
        func resolver(_ environment: [String: String]) -> SecretResolver {
            SecretResolver(folder: folder, environment: environment, secretsFile: "shop.env")
        }
        func problem(_ variable: String) async -> String? {
            await #expect(throws: SecretsFailure.self) {
                try await resolver([:]).resolve(["a": .environment(variable)])
            }?.description
        }
        // CI has the variables and no file.
        #expect(try await resolver(["A": "ci"]).resolve(["a": .environment("A")]).warnings == [])
        #expect(
            await problem("A")
                == "secret a: the environment variable A is not set, and there is no file shop.env;"
                + " restore that file from your backup, run matriarch secrets --recover, or export the variable"
        )
        try write("shop.env", Array("A=stored\nB=stored\nC=\n".utf8))
        let resolved = try await resolver(["B": "exported"])
            .resolve(["a": .environment("A"), "b": .environment("B")])
        #expect(resolved.secrets == Secrets(["a": Secret("stored"), "b": Secret("exported")]))
        #expect(
            resolved.warnings == [
                "secret b: the environment variable B overrides a different value in shop.env; to use"
                    + " the file's value, run unset B"
            ])
        #expect(
            await problem("C")
                == "secret a: C is empty in shop.env; enter its value, or remove the line and run"
                + " matriarch secrets")
        #expect(
            await problem("D")
                == "secret a: D is set neither in the environment nor in shop.env; if the secret is new,"
                + " generate it with matriarch secrets")
    }

    @Test("the controller refuses a pipe and a device instead of waiting for them")
    func notRegular() async throws {
        let made = unsafe mkfifo("\(folder)/pipe", 0o600)
        try #require(made == 0)
        let resolver = SecretResolver(folder: folder, environment: [:], isUnattended: true)
        for path in ["pipe", "/dev/null"] {
            let problem =
                "secret a: \(path) is not a regular file; the controller does not read devices or pipes, so specify a regular file"
            await #expect(throws: SecretsFailure(problems: [problem])) {
                try await resolver.resolve(["a": .file(path)])
            }
        }
        let failure = await #expect(throws: SecretsFailure.self) {
            try await resolver.resolve(["a": .file("none"), "b": .environment("UNSET")])
        }
        #expect(failure?.areAbsent == true)
    }

    @Test("work that hangs is given up on, and is not started a second time")
    func deadline() async {
        let release = DispatchSemaphore(value: 0)
        defer { release.signal() }
        let first = await Deadline.run(.milliseconds(1), for: folder) {
            release.wait()
            return 1
        }
        #expect(first == nil)
        #expect(await Deadline.run(.seconds(600), for: folder) { 1 } == nil)
        #expect(await Deadline.run(.seconds(600), for: folder + "/other") { 1 } == 1)
    }

    @Test("each kind gives its value; files and commands lose one trailing newline")
    func values() async throws {
        try write("one", Array("from file\n".utf8))
        try write("two", Array("two\n\n".utf8))
        try write("crlf", Array("windows\r\n".utf8))
        try write("bare", Array(" ünïcode ".utf8))
        let resolved = try await resolver().resolve([
            "env": .environment("SET"), "file": .file("one"), "two": .file("two"),
            "crlf": .file("crlf"), "bare": .file("\(folder)/bare"),
            "command": .command(["sh", "-c", "echo \"$NAME\" in \"$PWD\""]),
            "words": .command(["printf", "%s|", "a b", "$NAME", "`id`"]),
        ])
        let values = resolved.secrets.values.mapValues { $0.reveal() }
        #expect(
            values == [
                "env": "from environment\n", "file": "from file", "two": "two\n",
                "crlf": "windows", "bare": " ünïcode ", "command": "ada in \(folder)",
                "words": "a b|$NAME|`id`|",
            ])
        #expect(resolved.warnings == [])
    }

    @Test("every problem is told at once, with what to do, and without any value")
    func everyProblem() async throws {
        try write("empty", [])
        try write("newline", [10])
        try write("nul", Array("hidden\0value".utf8))
        try write("latin", [0x68, 0xe9])
        try write("huge", [UInt8](repeating: 65, count: 65_537))
        try FileManager.default.createDirectory(
            atPath: "\(folder)/directory", withIntermediateDirectories: true)
        let text = await problems([
            "a-unset": .environment("UNSET"), "b-empty": .environment("EMPTY"),
            "c-missing": .file("secrets/none"), "d-absolute": .file("\(folder)/none"),
            "e-directory": .file("directory"), "f-empty": .file("empty"),
            "g-newline": .file("newline"), "h-nul": .file("nul"), "i-latin": .file("latin"),
            "j-huge": .file("huge"), "k-fails": .command(["sh", "-c", "echo hidden; exit 3"]),
            "l-missing": .command(["no-such-program", "x"]), "m-silent": .command(["true"]),
            "n-killed": .command(["sh", "-c", "echo hidden; kill -9 $$"]),
            "o-endless": .command(["yes", "y"]), "p-fine": .environment("SET"),
        ])
        #expect(
            text == """
                secret a-unset: the environment variable UNSET is not set; export it before running matriarch
                secret b-empty: the environment variable EMPTY is empty; provide the value as plain text
                secret c-missing: there is no file secrets/none; create it as \(folder)/secrets/none
                secret d-absolute: there is no file \(folder)/none; create it
                secret e-directory: directory is a directory; specify a file instead
                secret f-empty: the file empty is empty; provide the value as plain text
                secret g-newline: the file newline is empty; provide the value as plain text
                secret h-nul: the file nul contains a NUL byte; provide the value as plain text
                secret i-latin: the file latin is not UTF-8 text; provide the value as plain text
                secret j-huge: the file huge is larger than 64 KiB; provide the value as plain text
                secret k-fails: `sh -c echo hidden; exit 3` exited with 3; run it manually to see why
                secret l-missing: the command no-such-program was not found; install it, or use its full path
                secret m-silent: the output of `true` is empty; provide the value as plain text
                secret n-killed: `sh -c echo hidden; kill -9 $$` was terminated by signal 9; run it manually to see why
                secret o-endless: `yes y` wrote more than 64 KiB; change it so that it prints only the value
                """)
    }

    @Test("a command that waits for an answer is ended when its limit has passed")
    func hangs() async {
        let text = await problems(
            [
                "ask": .command(["sleep", "3600"]),
                "close": .command(["sh", "-c", "exec >&-; exec sleep 3600"]),
            ], limit: .seconds(1))
        #expect(
            text == """
                secret ask: `sleep 3600` did not finish within 1 s; run it manually: it may be waiting for input
                secret close: `sh -c exec >&-; exec sleep 3600` closed its output but did not exit; run it manually to see why
                """)
    }

    @Test("a command may be a script next to the manifest, and reads no input of ours")
    func script() async throws {
        // Written by another process: a file that a test beside this one inherits open for writing
        // cannot be started.
        _ = try run([
            "/bin/sh", "-c", "printf '#!/bin/sh\\ncat\\necho \"$0 $1\"\\n' >$1 && chmod 700 $1",
            "sh",
            "\(folder)/get",
        ])
        let resolved = try await resolver().resolve(["s": .command(["./get", "x"])])
        #expect(resolved.secrets["s"]?.reveal() == "./get x")
    }

    @Test("a file that everybody can read is used, with a warning")
    func openFile() async throws {
        try write("open", Array("value".utf8), mode: 0o644)
        let resolved = try await resolver().resolve(["s": .file("open")])
        #expect(resolved.secrets["s"]?.reveal() == "value")
        #expect(
            resolved.warnings == [
                "secret s: every user of this machine can read open; run chmod 600 open"
            ])
    }

    /// A new cluster got `PGPASSWORD=hunter2` for its password.
    @Test("a line of an env file is used as it is, with a warning that does not repeat it")
    func assignment() async throws {
        try write(".env", Array("PG_PASSWORD=hunter2\n".utf8))
        try write("key", Array("QUJD_x==\n".utf8))
        let resolved = try await resolver().resolve(["s": .file(".env"), "t": .file("key")])
        #expect(
            resolved.warnings == [
                "secret s: .env contains a NAME=value line, and the whole line is used as"
                    + " the secret; put only the value in that file"
            ])
    }

    @Test("commands run side by side and a shared one runs once")
    func sideBySide() async throws {
        // Each waits for the other's file: one after the other they would never end.
        let wait = { (mine: String, other: String) in
            "touch \(mine); while [ ! -e \(other) ]; do sleep 0.01; done; echo \(mine)"
        }
        let count: SecretSource = .command(["sh", "-c", "echo x >> count; wc -l < count"])
        let resolved = try await resolver().resolve([
            "a": .command(["sh", "-c", wait("a", "b")]),
            "b": .command(["sh", "-c", wait("b", "a")]), "c": count, "d": count,
        ])
        #expect(
            resolved.secrets.values.mapValues { $0.reveal() }
                == ["a": "a", "b": "b", "c": "1", "d": "1"])
    }
}
