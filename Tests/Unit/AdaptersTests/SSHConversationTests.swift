@testable import Adapters
@testable import Core
import Foundation
import LibSSH2
import TestProcesses
import TestSSHServer
import Testing

@Suite(.needsSSHServer, .ownThreads)
struct SSHConversationTests {
    private let server: SSHServer
    private let nodes: SSHNodes

    init() throws {
        server = try SSHServer()
        nodes = SSHNodes([server.node()], as: server.user())
    }

    @Test("a program has a terminal, its size, our keys and its own end", .needsSSHTerminal)
    func terminal() async throws {
        let (keys, screen) = (Pipe(), Pipe())
        try keys.fileHandleForWriting.write(contentsOf: Data("ada\r".utf8))
        // The terminal echoes the keys at any moment, so the size and the type are printed in one write.
        let program =
            "test -t 0 && echo $(stty size) $TERM && read name && echo hello $name; exit 7"
        let status = try await nodes.converse(
            Script(program, limit: .seconds(60)), on: "one",
            terminal: Terminal(kind: "vt100", size: TerminalSize(columns: 97, rows: 31)),
            Streams(
                input: keys.fileHandleForReading.fileDescriptor,
                output: screen.fileHandleForWriting.fileDescriptor))
        #expect(status == .exited(7))
        try screen.fileHandleForWriting.close()
        let shown = String(
            decoding: try screen.fileHandleForReading.readToEnd() ?? Data(), as: UTF8.self)
        #expect(shown.contains("31 97 vt100"), "\(shown)")
        #expect(shown.hasSuffix("hello ada\r\n"), "\(shown)")
        // The connection serves others as before.
        let result = try await nodes.ask(Query(Script("echo on", limit: .seconds(60))), on: "one")
        #expect(result.output == Array("on\n".utf8))
        await nodes.shutdown()
    }

    /// A file of the server's directory, for writing and reading.
    private func file(_ name: String, _ content: Data = Data()) throws -> FileHandle {
        let path = "\(server.place.path)/\(name)"
        try content.write(to: URL(filePath: path))
        return try #require(FileHandle(forUpdatingAtPath: path))
    }

    private func content(_ name: String) throws -> Data {
        try Data(contentsOf: URL(filePath: "\(server.place.path)/\(name)"))
    }

    /// - Parameter program: without a terminal.
    private func run(
        _ program: String, input: FileHandle? = nil, output: FileHandle, errors: FileHandle
    ) async throws -> Core.ExitStatus {
        try await nodes.converse(
            Script(program, limit: .seconds(60)), on: "one",
            Streams(
                input: input?.fileDescriptor, output: output.fileDescriptor,
                errors: errors.fileDescriptor))
    }

    @Test("ten megabytes of any bytes go there and back whole, errors apart, with the exit code")
    func bytes() async throws {
        let source = try #require(FileHandle(forReadingAtPath: "/dev/urandom"))
        let sent = try #require(try source.read(upToCount: 10_000_000))
        let status = try await run(
            "cat; echo done >&2; exit 5", input: try file("sent", sent), output: try file("back"),
            errors: try file("errors"))
        #expect(status == .exited(5))
        #expect(try content("back") == sent)
        #expect(try content("errors") == Data("done\n".utf8))
        await nodes.shutdown()
    }

    @Test("a program without input finds its end at once, and one may leave its input unread")
    func ends() async throws {
        let (output, errors) = (try file("output"), try file("errors"))
        #expect(try await run("cat; exit 3", output: output, errors: errors) == .exited(3))
        let zeros = try #require(FileHandle(forReadingAtPath: "/dev/zero"))
        #expect(
            try await run("head -c 1; exit 4", input: zeros, output: output, errors: errors)
                == .exited(4))
        #expect(try content("output") == Data([0]))
        await nodes.shutdown()
    }

    /// The server sends as much as it may, and more is allowed with each byte that is read.
    @Test("of what a slow reader has yet to take, little is kept here")
    func slowReader() async throws {
        let sent = try file("sent")
        try sent.truncate(atOffset: 150 << 20)
        try sent.seek(toOffset: 0)
        let output = Pipe()
        async let taken = BlockingWork.shared.run {
            var count = 0
            while let part = try? output.fileHandleForReading.read(upToCount: 1 << 16) {
                count += part.count
                usleep(500)
            }
            return count
        }
        // More than 64 MiB that wait would end the connection.
        let status = try? await run(
            "cat", input: sent, output: output.fileHandleForWriting, errors: try file("errors"))
        try output.fileHandleForWriting.close()
        #expect(status == .exited(0))
        #expect(await taken == 150 << 20)
        await nodes.shutdown()
    }

    @Test("a reader that takes nothing for long is no lost connection")
    func pausedReader() async throws {
        let route = try server.user().route(to: server.node())
        let hop = try #require(route.last)
        // Six signs of life that do not come are a loss.
        var limits = SSHLimits()
        limits.silence = .seconds(1)
        let connection = try await SSHDialer(hop: hop, limits: limits).open(over: nil)
        let output = Pipe()
        async let taken = BlockingWork.shared.run {
            usleep(8_000_000)
            return try? output.fileHandleForReading.readToEnd()?.count
        }
        do {
            let answer = try await connection.converse(
                "head -c 20000000 /dev/zero", terminal: nil,
                Streams(input: nil, output: output.fileHandleForWriting.fileDescriptor),
                limit: .seconds(60), mark: nil)
            #expect(answer.ending == .exited(0))
        } catch {
            Issue.record(error)
        }
        try output.fileHandleForWriting.close()
        #expect(await taken == 20_000_000)
        await connection.close()
    }

    @Test("a connection that is cut in the middle is an error, and no end")
    func cut() async throws {
        let (output, errors) = (try file("output"), try file("errors"))
        await #expect {
            // The shell's parent is the sshd that serves this connection.
            try await run(
                "head -c 3000000 /dev/zero; kill -9 $PPID; sleep 30", output: output,
                errors: errors)
        } throws: { error in
            guard case NoAnswer.unknownOutcome(let text) = error else { return false }
            return text.hasPrefix("one: the connection was lost while the command ran: ")
        }
        await nodes.shutdown()
    }

    @Test("a reader that has gone, a full disk and an input that cannot be read are errors")
    func broken() async throws {
        let errors = try file("errors")
        func expect(_ reason: String, _ program: String, _ input: FileHandle?, _ output: FileHandle)
            async
        {
            await #expect {
                try await run(program, input: input, output: output, errors: errors)
            } throws: {
                // An input may fail before the program is started.
                ($0 as? NoAnswer)?.text.hasSuffix(": \(reason)") == true
            }
        }
        let gone = Pipe()
        try gone.fileHandleForReading.close()
        await expect(
            "writing the command's output: Broken pipe", "cat /dev/zero", nil,
            gone.fileHandleForWriting)
        // The program itself has ended well by then.
        let full = try #require(FileHandle(forWritingAtPath: "/dev/full"))
        await expect("writing the command's output: No space left on device", "echo a", nil, full)
        let folder = try #require(FileHandle(forReadingAtPath: server.place.path))
        // Where that was seen before the program had its channel, `cat` waited for ever.
        for _ in 0..<10 {
            await expect(
                "reading the command's input: Is a directory", "cat", folder, try file("output"))
        }
        await nodes.shutdown()
    }

    @Test("what the login shell's start-up files write is no part of the output")
    func startUpNoise() async throws {
        try server.place.write("noise", "echo Welcome\necho careful >&2\n")
        let noisy = try SSHServer([
            "ForceCommand . \(server.place.path)/noise; eval \"$SSH_ORIGINAL_COMMAND\""
        ])
        let nodes = SSHNodes([noisy.node()], as: noisy.user())
        let (output, errors) = (try file("output"), try file("errors"))
        let status = try await nodes.converse(
            Script("echo out; echo err >&2", limit: .seconds(60)), on: "one",
            Streams(
                input: nil, output: output.fileDescriptor, errors: errors.fileDescriptor))
        #expect(status == .exited(0))
        #expect(try content("output") == Data("out\n".utf8))
        #expect(try content("errors") == Data("err\n".utf8))
        await nodes.shutdown()
    }
}
