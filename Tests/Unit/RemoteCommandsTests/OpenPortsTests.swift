import Foundation
import TestProcesses
import Testing

@testable import Core

@Suite("Ports that let others in", .needs("python3"))
struct OpenPortsTests {
    @Test("a port where somebody listens is open, another is not", arguments: Shell.different)
    func tried(_ shell: Shell) throws {
        let listener = try Running([
            "python3", "-c",
            """
            import socket, time
            open = socket.create_server(("127.0.0.1", 0))
            shut = socket.socket(); shut.bind(("127.0.0.1", 0))
            print(open.getsockname()[1], shut.getsockname()[1], flush=True); time.sleep(60)
            """,
        ])
        let ports = listener.firstOutput().split { " \n".contains($0) }.compactMap { UInt16($0) }
        let places = ports.map { Endpoint("127.0.0.1", $0) }
        try #require(places.count == 2)
        let answer = try shell.run(try OpenPorts.question(on: "n-1", places).script.get())
        #expect(answer.status == 0, "\(answer.text)")
        #expect(try OpenPorts.read(Array(answer.output.utf8)) == [places[0]])
    }

    @Test("what was not tried to the end says nothing")
    func cut() throws {
        #expect(throws: AnswerProblem.self) {
            try OpenPorts.read(Array("open 192.0.2.1 2379\n".utf8))
        }
        let reason = "203.0.113.1: connect: Network is unreachable"
        #expect(throws: NoAnswer.unreachable(reason)) {
            try OpenPorts.read(Array("untried \(reason)\ntried\n".utf8))
        }
        #expect(try OpenPorts.read(Array("tried\n".utf8)) == [])
    }
}
