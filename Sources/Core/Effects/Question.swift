/// One thing to learn from a node: a script that only reads there (S12), and the reader of what it
/// prints.
package struct Question<Answer: Sendable>: Sendable {
    package let node: NodeName
    /// A failure: a server gave something a name that no command can carry. It alone has no answer
    /// then (S14).
    package let script: Result<Script, any Error>
    fileprivate let read: @Sendable (CommandResult) throws -> Answer

    /// - Parameter read: also told of a failure.
    package init(
        on node: NodeName, _ query: Query,
        read: @escaping @Sendable (CommandResult) throws -> Answer
    ) {
        self.node = node
        script = .success(query.script)
        self.read = read
    }

    /// - Parameters:
    ///   - read: what the script printed, where it succeeded.
    ///   - script: without the prelude.
    package init(
        on node: NodeName, within limit: Duration,
        read: @escaping @Sendable ([UInt8]) throws -> Answer, script: () throws -> String
    ) {
        self.init(on: node, read: read) { Script(preluded: try script(), limit: limit) }
    }

    /// For a script that has input.
    init(
        on node: NodeName, read: @escaping @Sendable ([UInt8]) throws -> Answer,
        script: () throws -> Script
    ) {
        self.node = node
        self.script = Result { try script() }
        self.read = { result in
            guard result.succeeded else { throw FailedQuery(description: result.complaint) }
            return try read(result.output)
        }
    }
}

extension Question {
    func reading(of result: CommandResult) -> Reading<Answer> {
        do { return .known(try read(result)) } catch {
            return .unreachable("\(error)".shortened(toBytes: 4096))
        }
    }
}

/// A query that ended with another status than 0.
struct FailedQuery: Error, CustomStringConvertible {
    var description: String
}

extension NodeReader {
    /// What could not be looked at says why: the node was not reached, the script failed, or its
    /// answer is none.
    package func ask<Answer>(_ question: Question<Answer>) async -> Reading<Answer> {
        do {
            return question.reading(
                of: try await ask(Query(try question.script.get()), on: question.node))
        } catch {
            return .unreachable("\(error)".shortened(toBytes: 4096))
        }
    }

    /// All side by side.
    package func ask<Key: Sendable, Answer>(
        _ questions: [Key: Question<Answer>]
    ) async -> [Key: Reading<Answer>] {
        await questions.sideBySide { await ask($0) }
    }

    /// The same of several nodes.
    package func ask<Answer>(
        _ nodes: some Sequence<NodeName>, _ question: (NodeName) -> Question<Answer>
    ) async -> [NodeName: Reading<Answer>] {
        await ask(Dictionary(uniqueKeysWithValues: nodes.map { ($0, question($0)) }))
    }
}

extension Dictionary where Key: Sendable, Value: Sendable {
    /// What comes of each value, all worked on side by side.
    func sideBySide<Output: Sendable>(
        _ work: @escaping @Sendable (Value) async -> Output
    ) async -> [Key: Output] {
        await withTaskGroup(of: Done<Key, Output>.self) { group in
            for (key, value) in self {
                group.addTask { Done(key: key, output: await work(value)) }
            }
            return await group.reduce(into: [:]) { $0[$1.key] = $1.output }
        }
    }
}

private struct Done<Key: Sendable, Output: Sendable>: Sendable {
    var key: Key
    var output: Output
}
