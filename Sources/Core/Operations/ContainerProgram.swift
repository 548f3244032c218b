/// A program in a container whose input or output is a stream on the user's machine.
package struct ContainerProgram: Sendable {
    package var node: NodeName
    package var service: ServiceName
    /// The container's id or name.
    package var container: String
    package var words: [String]
}

extension ContainerProgram {
    /// Asks why the program refuses with exit status 3; `nil` if it succeeds. It must change nothing.
    func refusal() throws -> Question<String?> {
        let script = try ContainerExec.script(words, in: container, hasTerminal: false)
        return Question(on: node, Query(script)) { result in
            guard !result.succeeded else { return nil }
            guard result.status == .exited(3) else {
                throw FailedQuery(description: result.complaint)
            }
            return String((result.words ?? result.complaint).trimmingPrefix("matriarch: "))
        }
    }

    /// A program in the running container of a member.
    package init(_ words: [String], in member: MemberName, of look: Look) throws(UnknownName) {
        guard let found = look.membersThatRun[member] else {
            throw UnknownName(text: "\(member) has no running container")
        }
        self.init(
            node: found.node, service: member.service, container: found.container, words: words)
    }
}

/// A streamed program has failed, and has printed why. The command exits with the same code.
package struct ProgramFailure: Error, CustomStringConvertible {
    package var code: Int32

    package var description: String { "the program exited with \(code)" }
}
