import FoundationEssentials

extension Decodable {
    /// Decodes the JSON that a program or a query has printed, up to 16 MiB.
    init(json output: [UInt8], asked: String) throws(AnswerProblem) {
        guard output.count < 1 << 24,
            let value = try? JSONDecoder().decode(Self.self, from: Data(output))
        else { throw AnswerProblem(asked: asked, saw: output, expected: "one JSON object") }
        self = value
    }
}
